package main

import (
	"context"
	sqldriver "database/sql/driver"
)

// Link is a connection in the pool of database/sql. Operations use the Link directly, because database/sql would
// silently repeat some operations.
type Link interface {
	sqldriver.Conn
	// Do tries an operation once, or several operations in one transaction. It returns by the deadline of ctx, unless
	// it is waiting for a COMMIT or ROLLBACK.
	Do(ctx context.Context, ops ...*Operation) []Reply
}

// Reply is the result of an attempt.
type Reply struct {
	// Reason is empty if the attempt succeeded.
	Reason Reason
	Error  string
	// Result is the answer as JSON. Value is the value of a register that was read, or else nil.
	Result string
	Value  *int64
	// Node is the address of the node that received the request.
	Node string
	// SentNs is when sending began; 0 if certainly nothing was sent.
	SentNs int64
	// TimedOut means that the client gave up waiting for an answer.
	TimedOut bool
	// Broken means that the link must not be used again.
	Broken bool
}

func (r Reply) outcome() Outcome {
	switch {
	case r.Reason == "":
		return OK
	case r.Reason.provesNoEffect():
		return Fail
	default:
		return Unknown
	}
}

func repeatReply(reply Reply, times int) []Reply {
	replies := make([]Reply, times)
	for i := range replies {
		replies[i] = reply
	}
	return replies
}
