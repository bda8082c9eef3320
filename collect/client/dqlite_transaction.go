//go:build !nodqlite

package main

import "context"

func (l *dqliteLink) transaction(ctx context.Context, op *Operation) Reply {
	reads := make([][]int64, len(op.Steps))
	reply := l.transact(ctx, op.Begin, func() (reply Reply) {
		for i, step := range op.Steps {
			if step.Append {
				reply = l.append(ctx, op, step.Key, step.Value)
			} else {
				reads[i], reply = l.list(ctx, step.Key)
			}
			if reply.Reason != "" {
				return reply
			}
		}
		return Reply{}
	})
	if reply.Reason == "" {
		reply.Result = stepsJSON(op.Steps, reads)
	}
	return reply
}

// doBatch runs several operations in one transaction. If one of them fails, all operations get its error.
func (l *dqliteLink) doBatch(ctx context.Context, ops []*Operation) []Reply {
	replies := make([]Reply, len(ops))
	end := l.transact(ctx, "BEGIN", func() Reply {
		for i, op := range ops {
			if replies[i] = l.doOperation(ctx, op); replies[i].Reason != "" {
				return replies[i]
			}
		}
		return Reply{}
	})
	if end.Reason == "" {
		return replies
	}
	end.Node = l.wire.address
	failed := repeatReply(end, len(ops))
	for i := range failed {
		failed[i].SentNs = replies[i].SentNs
	}
	return failed
}

// transact runs steps between BEGIN and COMMIT. Like database/sql, it checks the context before the COMMIT, and then
// sends COMMIT or ROLLBACK without a deadline.
func (l *dqliteLink) transact(ctx context.Context, begin string, steps func() Reply) Reply {
	if _, reply := l.exec(ctx, begin); reply.Reason != "" {
		return asUncommitted(reply)
	}
	reply := steps()
	if reply.Reason == "" && ctx.Err() != nil {
		reply = Reply{Reason: Lost, Error: ctx.Err().Error()}
	}
	if reply.Reason != "" {
		return l.rollBack(asUncommitted(reply))
	}
	if _, reply = l.exec(context.Background(), "COMMIT"); reply.Reason != "" {
		return l.rollBack(reply)
	}
	return reply
}

// asUncommitted corrects the reason of a failure before the COMMIT. The transaction certainly did not happen, but Lost
// and ServerError would say that it may have happened.
func asUncommitted(reply Reply) Reply {
	switch reply.Reason {
	case Lost:
		reply.Reason, reply.TimedOut = Unsent, false
	case ServerError:
		reply.Reason = Refused
	default:
		return reply
	}
	reply.Error = "before COMMIT was sent: " + reply.Error
	return reply
}

// rollBack rolls a failed transaction back, if its connection still works.
func (l *dqliteLink) rollBack(reply Reply) Reply {
	if !reply.Broken {
		_, rollback := l.exec(context.Background(), "ROLLBACK")
		reply.Broken = rollback.Reason != ""
	}
	return reply
}
