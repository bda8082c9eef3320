//go:build !nodqlite

package main

import "strings"

// Result codes of SQLite (https://www.sqlite.org/rescode.html) and of dqlite.
const (
	sqliteBusy           = 5
	sqliteNotFound       = 12
	sqliteConstraint     = 19
	sqliteNotLeader      = 10 | 40<<8
	sqliteLeadershipLost = 10 | 41<<8
	// older versions of dqlite use these two codes
	sqliteNotLeaderLegacy      = 10 | 32<<8
	sqliteLeadershipLostLegacy = 10 | 33<<8
	// RAFT_NOTLEADER, which dqlite up to 1.18.1 returns unchanged. In SQLite the same number means "out of memory".
	raftNotLeader = 7
)

// reasonOfFailure returns the reason for a node's error. Reason.provesNoEffect then tells whether the statement
// certainly did not happen.
//
// A statement certainly did not happen if it failed before it was appended to the Raft log. Causes are a node that does
// not lead, a lock, a checkpoint, and a refusal by SQLite or raft. Once it is in the log, the statement may happen
// despite the error. Examples are lost leadership (10506), an I/O error, a shutdown, and a full disk. See
// exec_failure in dqlite's gateway.c, and leader.c.
//
// After code 1 (SQLITE_ERROR), the statement may have happened: SQLite refuses statements with this code, but older
// versions of dqlite also return it when raft fails. The message "no such table" is an exception, because then nothing was run.
func reasonOfFailure(reported failure) Reason {
	code := reported.code
	switch {
	case code == sqliteNotLeader || code == sqliteNotLeaderLegacy:
		return NotLeader
	case code == raftNotLeader && reported.message != "out of memory":
		return NotLeader
	case strings.HasPrefix(reported.message, "no such table: "):
		return Refused
	case code == sqliteNotFound: // the node has forgotten the database or statement, because it had lost leadership
		return NotLeader
	case code&0xff == sqliteBusy:
		return Busy
	case code&0xff == sqliteConstraint:
		return Refused
	case code == sqliteLeadershipLost || code == sqliteLeadershipLostLegacy || code == 0: // dqlite sends 0 with some errors
		return Lost
	default:
		return ServerError
	}
}
