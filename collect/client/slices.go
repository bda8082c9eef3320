package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"
)

// fillWorkers is the number of writes at a time that store the keys.
const fillWorkers = 128

// maxGarbageBytes is what a long slice may allocate before garbage is collected within it.
const maxGarbageBytes = 256 << 20

// Slice is a short closed loop of only reads, only writes, or the configured mix.
type Slice struct {
	Kind    string `json:"kind"`
	Workers int    `json:"workers"`
	Ms      int64  `json:"ms"`
}

// fill gives each key a value, and writes its progress to events once a second. These writes are not recorded.
func fill(config Config, clock *Clock, pool *sql.DB, events io.Writer) error {
	config.Policy.OneWriter = "batch" // dqlite takes one transaction at a time
	config.Policy.RetryUnknownWrites = true
	config.Timeouts.OperationMs = config.Setup.TimeoutMs
	recorder, err := NewRecorder(clock, io.Discard)
	if err != nil {
		return err
	}
	executor := NewExecutor(context.Background(), config, clock, pool, recorder)
	progress := time.NewTicker(time.Second)
	defer progress.Stop()
	var taken, stored int64
	var failure atomic.Value
	together(fillWorkers, func(worker int) {
		for failure.Load() == nil {
			key := atomic.AddInt64(&taken, 1) - 1
			if key >= int64(config.Keys.Count) {
				return
			}
			op := &Operation{Kind: Write, Key: key, Value: key + 1, Padding: config.ValueBytes.Max, IntendedNs: clock.Now()}
			op.HasConstantPadding = config.ConstantPadding
			if reply := executor.Run(op, worker); reply.Reason != "" {
				failure.Store(reply.Error)
				return
			}
			count := atomic.AddInt64(&stored, 1)
			select {
			case <-progress.C:
				fmt.Fprintf(events, `{"event":"storing","stored":%d,"keys":%d}`+"\n", count, config.Keys.Count)
			default:
			}
		}
	})
	recorder.Close()
	if text := failure.Load(); text != nil {
		return fmt.Errorf("the keys could not be stored: %s", text)
	}
	return nil
}

// runSlices runs each slice that it reads from orders, waits for its last answer, and then writes a line to events.
func runSlices(clock *Clock, generator *Generator, executor *Executor, orders io.Reader, events io.Writer) error {
	// Garbage is collected between slices. With Go's own pace, a load that has been idle for a second is slower than
	// one that has just run, and so is the cluster that it measures.
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(maxGarbageBytes)
	for decoder := json.NewDecoder(orders); decoder.More(); {
		var slice Slice
		if err := decoder.Decode(&slice); err != nil {
			return fmt.Errorf("a slice: %w", err)
		}
		if err := oneOf("the kind of a slice", slice.Kind, "read", "write", "mixed"); err != nil {
			return err
		}
		mixes := map[string]MixConfig{"read": {Read: 1}, "write": {Write: 1}, "mixed": generator.config.Mix}
		generator.SetMix(mixes[slice.Kind])
		first, start := generator.next.ID, clock.Now()
		end := start + slice.Ms*int64(time.Millisecond)
		var ok, empty int64
		together(slice.Workers, func(worker int) {
			for clock.Now() < end {
				op := generator.Next(clock.Now)
				executor.recorder.CountOffered()
				reply := executor.Run(op, worker)
				if reply.Reason != "" {
					continue
				}
				atomic.AddInt64(&ok, 1)
				if op.Kind == Read && reply.Value == nil {
					atomic.AddInt64(&empty, 1)
				}
			}
		})
		ended := clock.Now()
		runtime.GC()
		writeEvent(events, map[string]interface{}{"event": "slice", "start_ns": start, "end_ns": ended,
			"first_operation": first, "operations": generator.next.ID - first, "ok": ok, "empty_reads": empty})
	}
	return nil
}

// together runs a function once for each worker, and waits for all.
func together(workers int, work func(worker int)) {
	var running sync.WaitGroup
	for worker := 0; worker < workers; worker++ {
		running.Add(1)
		go func(worker int) {
			defer running.Done()
			work(worker)
		}(worker)
	}
	running.Wait()
}
