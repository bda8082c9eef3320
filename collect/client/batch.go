package main

import (
	"context"
	"sync"
)

// batches collects writes while earlier ones are in progress, and then sends them in one transaction, as k8s-dqlite
// does.
type batches struct {
	mu      sync.Mutex
	waiting []queuedWrite
	sending bool
}

type queuedWrite struct {
	ctx   context.Context
	op    *Operation
	reply chan Reply
}

// sendInBatch adds a write to the next batch and waits for its answer. It waits even after the deadline of the write,
// because a write cannot be removed from its batch.
func (e *Executor) sendInBatch(ctx context.Context, op *Operation) Reply {
	write := queuedWrite{ctx, op, make(chan Reply, 1)}
	e.batches.mu.Lock()
	e.batches.waiting = append(e.batches.waiting, write)
	if !e.batches.sending {
		e.batches.sending = true
		go e.sendBatches()
	}
	e.batches.mu.Unlock()
	return <-write.reply
}

func (e *Executor) sendBatches() {
	for {
		e.batches.mu.Lock()
		batch := e.batches.waiting
		e.batches.waiting, e.batches.sending = nil, len(batch) > 0
		e.batches.mu.Unlock()
		if len(batch) == 0 {
			return
		}
		for i, reply := range e.sendBatch(batch) {
			batch[i].reply <- reply
		}
	}
}

// sendBatch sends several writes in one transaction. Only timeouts.attempt_ms limits this transaction. If a write has
// already passed its own deadline, the whole batch fails. A single write is sent with its own deadline.
func (e *Executor) sendBatch(batch []queuedWrite) []Reply {
	if len(batch) == 1 {
		return e.send(batch[0].ctx, batch[0].op)
	}
	ops := make([]*Operation, len(batch))
	for i, one := range batch {
		if one.ctx.Err() != nil {
			return repeatReply(Reply{Reason: Unconnected, Error: "a write in the same batch had passed its deadline"}, len(batch))
		}
		ops[i] = one.op
	}
	return e.send(e.ended, ops...)
}
