package main

import (
	"context"
	"testing"
	"time"
)

func TestWritesThatWaitAreSentTogether(t *testing.T) {
	clock := StartClock()
	target := &stub{clock: clock, service: 5 * time.Millisecond}
	config := stubConfig(func(c *Config) {
		c.DurationMs, c.Arrivals, c.Mix = 200, ArrivalsConfig{Kind: "closed", Workers: 8}, MixConfig{Write: 1}
		c.Policy = policies["kine-2025"]
	})
	rows, totals := loaded(t, config, clock, target, make(chan struct{}))
	checkTotals(t, rows, totals)
	if totals.OK != totals.Offered || target.together < 7 {
		t.Errorf("expected at least 7 writes to come together, received %d, and %+v", target.together, totals)
	}
}

func TestAWriteThatIsPastItsDeadlineFailsItsBatch(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	batch := []queuedWrite{{ctx: context.Background(), op: &Operation{}}, {ctx: ctx, op: &Operation{}}}
	for _, reply := range (&Executor{}).sendBatch(batch) {
		if reply.Reason != Unconnected {
			t.Errorf("received %+v", reply)
		}
	}
}

func TestACommitThatHangsBlocksOtherWritesUntilItsDeadline(t *testing.T) {
	clock := StartClock()
	target := &stub{clock: clock, silent: true, cut: make(chan struct{})}
	config := stubConfig(func(c *Config) { c.Timeouts.OperationMs, c.Policy = 100, policies["one-writer"] })
	recorder, err := NewRecorder(clock, discard{})
	if err != nil {
		t.Fatal(err)
	}
	executor := NewExecutor(context.Background(), config, clock, Open(target, 2), recorder)
	hung := make(chan struct{})
	go func() {
		executor.Run(&Operation{Kind: Txn, IntendedNs: clock.Now()}, 0)
		close(hung)
	}()
	time.Sleep(150 * time.Millisecond)
	if err := executor.lockWrites(context.Background()); err != nil {
		t.Fatal(err)
	}
	select {
	case <-hung:
		t.Error("expected the COMMIT to hang still")
	default:
	}
	target.Cut()
	<-hung
	recorder.Close()
}
