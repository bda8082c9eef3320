//go:build !nodqlite

package main

import (
	"context"
	"io"
	"sync"
	"testing"
	"time"
)

func TestWritesThatWaitAreSentTogether(t *testing.T) {
	sent, answer := make(chan int), make(chan struct{})
	target := &stub{clock: StartClock(), onSend: func(operations int) {
		sent <- operations
		<-answer
	}}
	executor := stubExecutor(t, target, func(c *Config) { c.Timeouts.OperationMs, c.Policy = 0, policies["kine-2025"] })
	var running sync.WaitGroup
	write := func(client int) {
		defer running.Done()
		executor.Run(&Operation{Kind: Write}, client)
	}
	running.Add(8)
	go write(0)
	first := <-sent
	for client := 1; client <= 7; client++ {
		go write(client)
	}
	for waitingWrites(executor) < 7 {
		select {
		case <-sent:
			t.Fatal("expected the other writes to wait for the first, but one was sent")
		case <-time.After(time.Millisecond):
		}
	}
	close(answer)
	if second := <-sent; first != 1 || second != 7 {
		t.Fatalf("expected one write and then seven together, received %d and %d", first, second)
	}
	running.Wait()
	if totals, _ := executor.recorder.Close(); totals.OK != 8 {
		t.Errorf("expected eight answers, received %+v", totals)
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
	const deadline = time.Second
	clock, sent, ended := StartClock(), make(chan struct{}), make(chan struct{})
	target := &stub{clock: clock, silent: true, cut: make(chan struct{}), onSend: func(int) { close(sent) }}
	executor := stubExecutor(t, target, func(c *Config) {
		c.Timeouts.OperationMs, c.Policy = deadline.Milliseconds(), policies["one-writer"]
	})
	defer executor.recorder.Close()
	begunNs := clock.Now()
	go func() {
		executor.Run(&Operation{Kind: Txn, IntendedNs: begunNs}, 0)
		close(ended)
	}()
	<-sent
	if err := executor.lockWrites(context.Background()); err != nil {
		t.Fatal(err)
	}
	if waited := time.Duration(clock.Now() - begunNs); waited < deadline {
		t.Errorf("expected the next write to wait for %v, received %v", deadline, waited)
	}
	select {
	case <-ended:
		t.Error("expected the COMMIT to hang still")
	default:
	}
	target.Cut()
	<-ended
}

func stubExecutor(t *testing.T, target *stub, change func(*Config)) *Executor {
	t.Helper()
	recorder, err := NewRecorder(target.clock, io.Discard)
	if err != nil {
		t.Fatal(err)
	}
	return NewExecutor(context.Background(), stubConfig(change), target.clock, Open(target, 8), recorder)
}

func waitingWrites(executor *Executor) int {
	executor.batches.mu.Lock()
	defer executor.batches.mu.Unlock()
	return len(executor.batches.waiting)
}
