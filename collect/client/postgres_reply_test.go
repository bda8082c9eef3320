//go:build postgres

package main

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/jackc/pgconn"
)

func TestTheReplyFollowsFromSeverityAndSQLState(t *testing.T) {
	for expected, answers := range map[Reason][]string{
		Busy:        {"ERROR 40001", "ERROR 40P01", "ERROR 55P03"},
		NotLeader:   {"ERROR 25006"},
		Refused:     {"ERROR 42P01", "ERROR 23505", "ERROR 22003", "ERROR 25P02", "ERROR 54000"},
		Lost:        {"PANIC 58030", "PANIC 53100", "PANIC 42501", "FATAL 57P01", "FATAL 40001", "ERROR 08006", "ERROR 08007"},
		ServerError: {"ERROR 40003", "ERROR 53100", "ERROR 53200", "ERROR 57014", "ERROR 58030", "ERROR XX000", "ERROR ZZ999"},
	} {
		for _, answer := range answers {
			severity, code, _ := strings.Cut(answer, " ")
			err := fmt.Errorf("wrapped: %w", &pgconn.PgError{Severity: severity, Code: code})
			if received := replyForError(err).Reason; received != expected {
				t.Errorf("%s: expected %s, received %s", answer, expected, received)
			}
		}
	}
}

// unsentError is what pgconn.SafeToRetry looks for.
type unsentError struct{ error }

func (unsentError) SafeToRetry() bool { return true }

func TestTheReplyToABrokenConnectionIsFailOnlyIfNothingWasSent(t *testing.T) {
	for err, expected := range map[error]Outcome{nil: OK, io.ErrUnexpectedEOF: Unknown, unsentError{io.ErrClosedPipe}: Fail} {
		if received := replyForError(err).outcome(); received != expected {
			t.Errorf("%v: expected %s, received %s", err, expected, received)
		}
	}
}
