package main

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand"
	"time"
)

// Policy says when a client repeats a failed attempt, and how it avoids concurrent writes, which dqlite refuses.
type Policy struct {
	Name string `json:"name"`
	// OneWriter says how long a write blocks the other writes of this client:
	//   - none: not at all
	//   - attempt: for one attempt, but not beyond the operation's deadline
	//   - operation: for the whole operation with its retries
	//   - batch: for one attempt; then the blocked writes are sent in one transaction
	OneWriter string `json:"one_writer"`
	// Attempts is the largest number of attempts, including the first.
	Attempts int `json:"attempts"`
	// PauseMs is the mean pause before the second attempt. Each later pause is Growth times as long, up to CapMs.
	PauseMs float64 `json:"pause_ms"`
	Growth  float64 `json:"growth"`
	CapMs   float64 `json:"cap_ms"`
	// Jitter makes pauses random: they are between 1-Jitter and 1+Jitter times the mean.
	Jitter float64 `json:"jitter"`
	// RetryOn has the reasons after which an attempt is repeated.
	RetryOn []Reason `json:"retry_on"`
	// RetryUnknownWrites allows repeating a write that may have happened. It may then happen twice.
	RetryUnknownWrites bool `json:"retry_unknown_writes"`
}

const defaultPolicy = "one-writer"

var allReasons = []Reason{Busy, NotLeader, Unconnected, Unsent, Refused, Lost, ServerError}

// badConnection has the reasons after which LXD and k8s-dqlite try again. These programs recognize them by the messages
// "database is locked", "checkpoint in progress" and "bad connection".
var badConnection = []Reason{Busy, NotLeader, Unsent, Lost}

var policies = map[string]Policy{
	"bare": {
		Name: "bare", OneWriter: "none", Attempts: 1, Growth: 1, RetryOn: []Reason{},
	},
	// Repeats reads, and writes that certainly did not happen, with exponential back-off and jitter, as in
	// https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/. With the default time-outs, an
	// operation never reaches 1000 attempts.
	"retry": {
		Name: "retry", OneWriter: "none", Attempts: 1000, PauseMs: 5, Growth: 2, CapMs: 160, Jitter: 0.5,
		RetryOn: allReasons,
	},
	// Like retry, with only one write at a time, because dqlite refuses a write while another one is in progress.
	"one-writer": {
		Name: "one-writer", OneWriter: "attempt", Attempts: 1000, PauseMs: 5, Growth: 2, CapMs: 160, Jitter: 0.5,
		RetryOn: allReasons,
	},
	// k8s-dqlite up to 1.1: up to 500 attempts, about 2 ms apart. A mutex is held during all attempts of a write
	// (https://github.com/canonical/k8s-dqlite/blob/v1.1.12/pkg/kine/drivers/generic/generic.go, execute and query).
	"kine-2023": {
		Name: "kine-2023", OneWriter: "operation", Attempts: 500, PauseMs: 2, Growth: 1, CapMs: 2, Jitter: 0.3,
		RetryOn: badConnection, RetryUnknownWrites: true,
	},
	// k8s-dqlite since 1.8: up to 500 attempts without a pause, and writes in batches
	// (https://github.com/canonical/k8s-dqlite/blob/v1.8.1/pkg/database/batched.go; for the errors see dqliteRetry in
	// pkg/backend/dqlite/driver.go).
	"kine-2025": {
		Name: "kine-2025", OneWriter: "batch", Attempts: 500, Growth: 1,
		RetryOn: badConnection, RetryUnknownWrites: true,
	},
	// LXD since 5.0: up to 250 attempts, about 100 ms apart
	// (https://github.com/canonical/lxd/blob/lxd-6.7/lxd/db/query/retry.go).
	"lxd-2022": {
		Name: "lxd-2022", OneWriter: "none", Attempts: 250, PauseMs: 100, Growth: 1, CapMs: 100, Jitter: 0.8,
		RetryOn: badConnection, RetryUnknownWrites: true,
	},
}

// UnmarshalJSON takes the preset with the given name. The other fields then replace values of this preset.
func (p *Policy) UnmarshalJSON(text []byte) error {
	var named struct {
		Name string `json:"name"`
	}
	if err := json.Unmarshal(text, &named); err != nil {
		return fmt.Errorf("policy: %w", err)
	}
	if named.Name == "" {
		named.Name = defaultPolicy
	}
	preset, known := policies[named.Name]
	if !known {
		return fmt.Errorf("policy.name: expected one of bare, retry, one-writer, kine-2025, kine-2023, lxd-2022, received %q", named.Name)
	}
	type plain Policy // has no UnmarshalJSON, which would call itself forever
	changed := plain(preset)
	changed.RetryOn = append([]Reason{}, preset.RetryOn...)
	if err := decodeStrictly(text, &changed); err != nil {
		return fmt.Errorf("policy: %w", err)
	}
	changed.Name = named.Name
	changed.CapMs = math.Max(changed.CapMs, changed.PauseMs) // the preset's cap may be shorter than a pause that the user chose
	*p = Policy(changed)
	return nil
}

func (p *Policy) validate() error {
	for i, reason := range p.RetryOn {
		field := fmt.Sprintf("policy.retry_on[%d]", i)
		if err := oneOf(field, string(reason), reasonNames()...); err != nil {
			return err
		}
	}
	return firstError([]error{
		oneOf("policy.one_writer", p.OneWriter, "none", "attempt", "operation", "batch"),
		checkBetween("policy.attempts", float64(p.Attempts), 1, math.MaxInt32),
		checkBetween("policy.pause_ms", p.PauseMs, 0, 3_600_000),
		checkBetween("policy.growth", p.Growth, 1, 10),
		checkBetween("policy.cap_ms", p.CapMs, 0, 3_600_000),
		checkBetween("policy.jitter", p.Jitter, 0, 1),
	})
}

func (p *Policy) shouldRetry(attempt int, reason Reason, outcome Outcome, writes bool) bool {
	if attempt >= p.Attempts || (outcome == Unknown && writes && !p.RetryUnknownWrites) {
		return false
	}
	for _, r := range p.RetryOn {
		if r == reason {
			return true
		}
	}
	return false
}

// pause returns the pause after an attempt. random is in [0, 1).
func (p *Policy) pause(attempt int, random float64) time.Duration {
	mean := math.Min(p.PauseMs*math.Pow(p.Growth, float64(attempt-1)), p.CapMs)
	return time.Duration(mean * (1 - p.Jitter + 2*p.Jitter*random) * float64(time.Millisecond))
}

func randomPause(p *Policy, attempt int) time.Duration { return p.pause(attempt, rand.Float64()) }
