package main

// Outcome says whether an attempt or an operation took effect.
type Outcome string

const (
	// OK means that it was answered with success.
	OK Outcome = "ok"
	// Fail means that it certainly did not happen.
	Fail Outcome = "fail"
	// Unknown means that it was sent and may have happened.
	Unknown Outcome = "unknown"
	// Dropped means that it was never tried, because too many operations were in progress.
	Dropped Outcome = "dropped"
)

// Reason says why an attempt did not succeed.
type Reason string

const (
	// Busy: the server refused it, because of another write or a checkpoint.
	Busy Reason = "busy"
	// NotLeader: the server refused it, because it does not lead.
	NotLeader Reason = "not-leader"
	// Unconnected: nothing was sent. There was no connection, or the write waited in the client for too long, behind
	// other writes.
	Unconnected Reason = "unconnected"
	// Unsent: a part of the request was not sent, such as a transaction's COMMIT.
	Unsent Reason = "unsent"
	// Refused: the server refused it for another reason, and did nothing.
	Refused Reason = "refused"
	// Lost: the request was sent, but no answer came in time, or the connection or the leadership was lost.
	Lost Reason = "lost"
	// ServerError: the server answered with another error, and the attempt may still have taken effect.
	ServerError Reason = "error"
)

func reasonNames() []string {
	return []string{string(Busy), string(NotLeader), string(Unconnected), string(Unsent), string(Refused), string(Lost), string(ServerError)}
}

// provesNoEffect returns whether this reason proves that the attempt had no effect.
func (r Reason) provesNoEffect() bool { return r != Lost && r != ServerError }

// combineOutcomes returns the outcome of an operation from the outcomes of two attempts. If one attempt succeeded, so did the
// operation. Otherwise, if the outcome of one attempt is unknown, so is that of the operation.
func combineOutcomes(a, b Outcome) Outcome {
	for _, o := range []Outcome{OK, Unknown, Fail} {
		if a == o || b == o {
			return o
		}
	}
	return Dropped
}
