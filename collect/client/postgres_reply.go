//go:build postgres

package main

import (
	"errors"
	"strings"

	"github.com/jackc/pgconn"
)

// replyForError returns why an operation failed. If the connection ends without an answer, the statement may have been
// committed.
func replyForError(err error) Reply {
	if err == nil {
		return Reply{}
	}
	reply := Reply{Reason: Lost, Error: err.Error(), TimedOut: pgconn.Timeout(err)}
	var serverErr *pgconn.PgError
	if errors.As(err, &serverErr) {
		reply.Reason = reasonOfServerError(serverErr)
	} else if pgconn.SafeToRetry(err) {
		reply.Reason, reply.TimedOut = Unsent, false
	}
	return reply
}

// reasonOfServerError only trusts errors about the statement itself (https://www.postgresql.org/docs/17/errcodes-appendix.html).
// Others can come after the commit record is written: a failed sync of the log is a PANIC, and a lack of memory or an I/O error
// in the clean-up comes too late to abort (RecordTransactionCommit and CommitTransaction in src/backend/access/transam/xact.c).
func reasonOfServerError(err *pgconn.PgError) Reason {
	switch {
	case err.Severity != "ERROR" || hasClass(err, "08"): // FATAL and PANIC end the connection
		return Lost
	case err.Code == "40001" || err.Code == "40P01" || err.Code == "55P03": // serialization failure, deadlock, lock not available
		return Busy
	case err.Code == "25006": // read-only transaction: the node has become a standby
		return NotLeader
	// not supported, bad data, constraint, state of the transaction, no such prepared statement, syntax or no such table, too large
	case hasClass(err, "0A", "22", "23", "25", "26", "42", "54"):
		return Refused
	default:
		return ServerError
	}
}

func hasClass(err *pgconn.PgError, classes ...string) bool {
	for _, class := range classes {
		if strings.HasPrefix(err.Code, class) {
			return true
		}
	}
	return false
}
