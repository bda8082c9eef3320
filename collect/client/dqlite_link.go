//go:build !nodqlite

package main

import (
	"context"
	sqldriver "database/sql/driver"
	"io"
	"strconv"
	"time"

	"github.com/canonical/go-dqlite/driver"
)

// dqliteLink is a Link to the leader of a cluster.
type dqliteLink struct {
	*driver.Conn
	wire *wire
	// returning adds RETURNING to each Write, which is then sent as a query.
	returning bool
	partMs    int64 // see TimeoutsConfig
}

// Do sends the statements of one or several operations, without any retry.
func (l *dqliteLink) Do(ctx context.Context, ops ...*Operation) []Reply {
	if len(ops) > 1 {
		return l.doBatch(ctx, ops)
	}
	return []Reply{l.doOperation(ctx, ops[0])}
}

func (l *dqliteLink) doOperation(ctx context.Context, op *Operation) Reply {
	l.wire.sentNs = 0
	var reply Reply
	if op.Kind == Txn {
		reply = l.transaction(ctx, op)
	} else {
		reply = l.doStatement(ctx, op)
	}
	reply.Node, reply.SentNs = l.wire.address, l.wire.sentNs
	return reply
}

// Close closes the connection, even if an operation is in progress.
func (l *dqliteLink) Close() error { return l.wire.Close() }

func (l *dqliteLink) doStatement(ctx context.Context, op *Operation) Reply {
	switch op.Kind {
	case Read:
		rows, reply := l.query(ctx, readRegister, op.Key)
		if reply.Reason == "" {
			if len(rows) == 1 && rows[0] != nil {
				reply.Value = rows[0]
			}
			reply.Result = jsonInt(reply.Value)
		}
		return reply
	case ReadList:
		elements, reply := l.list(ctx, op.Key)
		if reply.Reason == "" {
			reply.Result = listJSON(elements)
		}
		return reply
	case Write:
		if l.returning {
			_, reply := l.query(ctx, writeRegister+" RETURNING value", op.Key, op.Value, padding(op))
			return reply
		}
		_, reply := l.exec(ctx, writeRegister, op.Key, op.Value, padding(op))
		return reply
	case Append:
		return l.append(ctx, op, op.Key, op.Value)
	default:
		changed, reply := l.exec(ctx, casRegister, op.Value, padding(op), op.Key, expectedValue(op))
		if reply.Reason == "" {
			reply.Result = strconv.FormatBool(changed > 0)
		}
		return reply
	}
}

func (l *dqliteLink) append(ctx context.Context, op *Operation, key, value int64) Reply {
	_, reply := l.exec(ctx, appendToList, key, value, padding(op))
	return reply
}

func (l *dqliteLink) list(ctx context.Context, key int64) ([]int64, Reply) {
	rows, reply := l.query(ctx, readList, key)
	elements := make([]int64, 0, len(rows))
	for _, row := range rows {
		if row != nil {
			elements = append(elements, *row)
		}
	}
	return elements, reply
}

func (l *dqliteLink) exec(ctx context.Context, statement string, arguments ...interface{}) (int64, Reply) {
	l.wire.clearErrors()
	result, err := l.Conn.ExecContext(ctx, statement, namedValues(arguments))
	if err != nil {
		return 0, l.wire.replyForError(err)
	}
	changed, err := result.RowsAffected()
	return changed, l.wire.replyForError(err)
}

// query runs a query and returns the first column of its rows.
func (l *dqliteLink) query(ctx context.Context, statement string, arguments ...interface{}) ([]*int64, Reply) {
	l.wire.clearErrors()
	rows, err := l.Conn.QueryContext(ctx, statement, namedValues(arguments))
	if err != nil {
		return nil, l.wire.replyForError(err)
	}
	defer l.wire.SetReadDeadline(time.Time{})
	var first []*int64
	columns := make([]sqldriver.Value, len(rows.Columns()))
	for {
		l.wire.SetReadDeadline(l.deadlineOfNextPart(ctx))
		if err = rows.Next(columns); err != nil {
			break
		}
		value, isInteger := columns[0].(int64)
		if isInteger {
			first = append(first, &value)
		} else {
			first = append(first, nil)
		}
	}
	if err != io.EOF || l.wire.readErr != nil {
		reply := l.wire.replyForError(err)
		reply.Broken = true
		return nil, reply
	}
	rows.Close()
	return first, Reply{}
}

// deadlineOfNextPart returns the zero time if there is no deadline. go-dqlite applies the deadline of ctx only to the
// first part of a large result. The next part may never come, even on a sound connection: dqlite 1.18.0 drops the query
// without an answer if it stops being the leader between two parts.
func (l *dqliteLink) deadlineOfNextPart(ctx context.Context) time.Time {
	if l.partMs > 0 {
		return time.Now().Add(time.Duration(l.partMs) * time.Millisecond)
	}
	deadline, _ := ctx.Deadline()
	return deadline
}

func namedValues(arguments []interface{}) []sqldriver.NamedValue {
	values := make([]sqldriver.NamedValue, len(arguments))
	for i, argument := range arguments {
		values[i] = sqldriver.NamedValue{Ordinal: i + 1, Value: argument}
	}
	return values
}
