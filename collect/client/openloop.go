package main

import (
	"sync"
	"time"
)

// runOpen begins each operation when it is due, without waiting for earlier operations. The loop ends when the duration
// is over or stop is closed.
func runOpen(config Config, clock *Clock, startNs int64, generator *Generator, executor *Executor, stop <-chan struct{}) *sync.WaitGroup {
	running, arrivals, slots := &sync.WaitGroup{}, NewArrivals(config), newSlots(config.Arrivals.InFlight)
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		offset := arrivals.Next()
		if offset >= config.DurationMs*int64(time.Millisecond) || !waitUntil(clock, startNs+offset, timer, stop) {
			return running
		}
		op := generator.Next(func() int64 { return startNs + offset })
		executor.recorder.CountOffered()
		slot, free := slots.take()
		if !free {
			executor.recorder.Drop(op)
			continue
		}
		running.Add(1)
		go func() {
			defer running.Done()
			executor.Run(op, slot)
			slots.release(slot)
		}()
	}
}

// waitUntil waits until the clock shows the time due. It returns false if stop is closed first. The caller passes a timer
// only so that it can be reused: waitUntil resets it.
func waitUntil(clock *Clock, due int64, timer *time.Timer, stop <-chan struct{}) bool {
	if wait := due - clock.Now(); wait > 0 {
		if !timer.Stop() {
			select {
			case <-timer.C:
			default:
			}
		}
		timer.Reset(time.Duration(wait))
		select {
		case <-timer.C:
			return true
		case <-stop:
			return false
		}
	}
	select {
	case <-stop:
		return false
	default:
		return true
	}
}

// slots gives each operation in progress a number of its own. When the operation has ended, another one can get this
// number.
type slots struct {
	mu    sync.Mutex
	freed []int
	used  int
	size  int
}

func newSlots(size int) *slots { return &slots{size: size} }

func (s *slots) take() (int, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := len(s.freed); n > 0 {
		slot := s.freed[n-1]
		s.freed = s.freed[:n-1]
		return slot, true
	}
	if s.used == s.size {
		return 0, false
	}
	s.used++
	return s.used - 1, true
}

func (s *slots) release(slot int) {
	s.mu.Lock()
	s.freed = append(s.freed, slot)
	s.mu.Unlock()
}
