package main

import (
	"context"
	sqldriver "database/sql/driver"
	"io"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"
)

// stub stands in for a cluster. It answers after its service time, but not between stallNs and thawNs.
type stub struct {
	clock           *Clock
	service         time.Duration
	stallNs, thawNs int64
	// onSetup is called when the load is about to start.
	onSetup func()
	// onSend is called with the number of operations that arrive together, before they are answered.
	onSend func(operations int)
	// silent means that writes get no answer.
	silent bool
	// refuses means that every other attempt fails at once.
	refuses bool
	tried   int64
	// cut is closed when the load ends.
	cut chan struct{}
}

func (s *stub) Setup(context.Context, Config) error {
	s.cut = make(chan struct{})
	if s.onSetup != nil {
		s.onSetup()
	}
	return nil
}

func (s *stub) Connect(context.Context) (sqldriver.Conn, error) {
	return &stubLink{stub: s}, nil
}

func (s *stub) Driver() sqldriver.Driver { return nil }

func (s *stub) Cut() { close(s.cut) }

type stubLink struct {
	sqldriver.Conn
	stub *stub
}

func (l *stubLink) Close() error { return nil }

func (l *stubLink) Do(ctx context.Context, ops ...*Operation) (replies []Reply) {
	if l.stub.onSend != nil {
		l.stub.onSend(len(ops))
	}
	for _, op := range ops {
		replies = append(replies, l.one(ctx, op))
	}
	return replies
}

func (l *stubLink) one(ctx context.Context, op *Operation) Reply {
	s := l.stub
	reply := Reply{SentNs: s.clock.Now(), Node: "stub:1", Result: "null"}
	until := reply.SentNs + int64(s.service)
	if until >= s.stallNs && reply.SentNs < s.thawNs {
		until = s.thawNs
	}
	if atomic.AddInt64(&s.tried, 1)%2 == 1 && s.refuses {
		reply.Reason, reply.Error, reply.Result = Busy, "database is locked (5)", ""
		return reply
	}
	answer := time.NewTimer(time.Duration(until - reply.SentNs))
	defer answer.Stop()
	answered := answer.C
	if s.silent && op.isWrite() {
		answered = nil
	}
	var late <-chan time.Time // like go-dqlite, the stub obeys deadlines (except for COMMIT), but no cancelled context
	if deadline, bounded := ctx.Deadline(); bounded && op.Kind != Txn {
		timer := time.NewTimer(time.Until(deadline))
		defer timer.Stop()
		late = timer.C
	}
	select {
	case <-answered:
	case <-late:
		reply.Reason, reply.Error, reply.TimedOut, reply.Broken = Lost, "i/o timeout", true, true
	case <-s.cut:
		reply.Reason, reply.Error, reply.Broken = Lost, "closed", true
	}
	return reply
}

// stubConfig returns a load of 1,000 reads per second, with changes.
func stubConfig(change func(*Config)) Config {
	config := defaultConfig()
	config.Addresses = []string{"stub:1"}
	config.DurationMs = 1000
	config.Mix = MixConfig{Read: 1}
	config.Arrivals.Kind = "open"
	config.Arrivals.RatePerS = 1000
	change(&config)
	if err := config.Validate(); err != nil {
		panic(err)
	}
	return config
}

// loaded runs a load on target, and returns its attempts and totals.
func loaded(t *testing.T, config Config, clock *Clock, target Target, stop chan struct{}) ([]map[string]string, Totals) {
	t.Helper()
	return loadedWith(t, config, clock, inTurn(target), Signals{Stop: stop})
}

// inTurn returns a function that returns the next of the targets with each call.
func inTurn(targets ...Target) func(Config) Target {
	return func(Config) (next Target) {
		next, targets = targets[0], targets[1:]
		return next
	}
}

func loadedWith(t *testing.T, config Config, clock *Clock, newTarget func(Config) Target, signals Signals) ([]map[string]string, Totals) {
	t.Helper()
	dir := t.TempDir()
	if err := RunLoad(config, clock, newTarget, dir, io.Discard, signals); err != nil {
		t.Fatal(err)
	}
	var report Report
	if err := readJSON(filepath.Join(dir, "client.json"), &report); err != nil {
		t.Fatal(err)
	}
	rows, _ := readAttempts(t, filepath.Join(dir, "attempts.csv"))
	return rows, *report.Totals
}
