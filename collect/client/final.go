package main

import "sync"

// runFinal reads every register and list of the load once more, to find acknowledged writes that were lost.
func runFinal(config Config, clock *Clock, generator *Generator, executor *Executor) *sync.WaitGroup {
	running := &sync.WaitGroup{}
	nextRead := generator.finalReads()
	for worker := 0; worker < config.Connections; worker++ {
		running.Add(1)
		go func(worker int) {
			defer running.Done()
			for op := nextRead(clock.Now); op != nil; op = nextRead(clock.Now) {
				executor.recorder.CountOffered()
				// starts above the load's client numbers, which hanging operations may still be using
				executor.Run(op, config.Arrivals.InFlight+config.Arrivals.Workers+worker)
			}
		}(worker)
	}
	return running
}

// finalReads returns an iterator, which makes one read for each register and list, and then returns nil.
func (g *Generator) finalReads() func(intended func() int64) *Operation {
	var next, end int64
	if !g.config.Mix.usesRegisters() {
		next = int64(g.config.Keys.Count)
	}
	if !g.config.Mix.usesLists() {
		end = int64(g.config.Keys.Count)
	} else {
		end = g.nextListKey
	}
	return func(intended func() int64) *Operation {
		g.mu.Lock()
		defer g.mu.Unlock()
		if next == end {
			return nil
		}
		op := &Operation{ID: g.next.ID, Kind: Read, Key: next, IntendedNs: intended()}
		if next >= int64(g.config.Keys.Count) {
			op.Kind = ReadList
		}
		g.next.ID++
		next++
		return op
	}
}
