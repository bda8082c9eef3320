package main

import (
	"context"
	"math"
	"sync"
	"time"
)

// finalStepMs limits each step of a final read, so that a node that hangs leaves time to ask another.
const finalStepMs = 3000

// awaitSettled waits until the cluster is said to be ready for the final reads, but not longer than final_wait_ms.
func awaitSettled(config Config, signals Signals) {
	select {
	case <-signals.Settled:
	case <-signals.Stop:
	case <-time.After(time.Duration(config.FinalWaitMs) * time.Millisecond):
	}
}

// finalConfig replaces the retries and time-outs of the load, which are what a run measures, by ones that get an answer.
func finalConfig(config Config) Config {
	config.Policy = policies["retry"]
	config.Policy.Attempts = math.MaxInt32
	config.Timeouts = TimeoutsConfig{DialMs: finalStepMs, ProbeMs: finalStepMs, AttemptMs: finalStepMs, partMs: finalStepMs}
	if config.FinalTimeoutMs == 0 {
		config.FinalTimeoutMs = config.DrainMs
	}
	if config.FinalLimitMs == 0 {
		config.FinalLimitMs = config.FinalTimeoutMs
	}
	return config
}

// runFinal makes the reads that find lost writes, and repeats each until it succeeds. It gives up once none has
// succeeded for final_timeout_ms, or after final_limit_ms in all. It connects anew, because the connections of the load
// may lead to a deposed leader, which still shows the writes that it lost.
func runFinal(load Config, clock *Clock, newTarget func(Config) Target, recorder *Recorder, reads []Operation) {
	config := finalConfig(load)
	timeout := time.Duration(config.FinalTimeoutMs) * time.Millisecond
	ctx, end := context.WithTimeout(context.Background(), time.Duration(config.FinalLimitMs)*time.Millisecond)
	defer end()
	stalled := time.AfterFunc(timeout, end)
	defer stalled.Stop()
	target := newTarget(config)
	pool := Open(target, config.Connections)
	defer pool.Close()
	executor := NewExecutor(ctx, config, clock, pool, recorder)

	var mu sync.Mutex
	next := func() (op *Operation) {
		mu.Lock()
		defer mu.Unlock()
		if len(reads) > 0 && ctx.Err() == nil {
			op, reads = &reads[0], reads[1:]
			op.IntendedNs = clock.Now()
		}
		return op
	}
	running := &sync.WaitGroup{}
	for worker := 0; worker < config.Connections; worker++ {
		running.Add(1)
		go func(worker int) {
			defer running.Done()
			for op := next(); op != nil; op = next() {
				recorder.CountOffered()
				// starts above the load's client numbers, whose unanswered operations may still take effect
				if executor.Run(op, config.Arrivals.InFlight+config.Arrivals.Workers+worker).outcome() == OK {
					stalled.Reset(timeout)
				}
			}
		}(worker)
	}
	go func() {
		running.Wait()
		end()
	}()
	<-ctx.Done()
	target.Cut()
	running.Wait()
}
