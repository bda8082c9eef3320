package main

import (
	"sort"
	"sync"
)

// writtenKeys remembers where the writes of a load went.
type writtenKeys struct {
	mu sync.Mutex
	// readKinds has each key that a write may have changed, with the kind of operation that reads it.
	readKinds map[int64]Kind
	// latest has, for each slot, the key of its last acknowledged write.
	latest map[int64]int64
}

func newWrittenKeys() *writtenKeys {
	return &writtenKeys{readKinds: map[int64]Kind{}, latest: map[int64]int64{}}
}

func (w *writtenKeys) update(op *Operation, outcome Outcome) {
	if !op.isWrite() || outcome == Fail {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	switch op.Kind {
	case Txn:
		for _, step := range op.Steps {
			if step.Append {
				w.readKinds[step.Key] = ReadList
			}
		}
	case Append:
		w.readKinds[op.Key] = ReadList
	default:
		w.readKinds[op.Key] = Read
	}
	if op.Kind == Write && outcome == OK {
		w.latest[op.Slot] = op.Key
	}
}

// latestOf returns the key of the last acknowledged write of a slot. Before the first one, the slot is its own key.
func (w *writtenKeys) latestOf(slot int64) int64 {
	w.mu.Lock()
	defer w.mu.Unlock()
	if key, found := w.latest[slot]; found {
		return key
	}
	return slot
}

// reads returns a read of each key that may have been changed, with IDs from firstID on.
func (w *writtenKeys) reads(firstID int64) []Operation {
	w.mu.Lock()
	defer w.mu.Unlock()
	reads := make([]Operation, 0, len(w.readKinds))
	for key, kind := range w.readKinds {
		reads = append(reads, Operation{Kind: kind, Key: key, Slot: key})
	}
	sort.Slice(reads, func(a, b int) bool { return reads[a].Key < reads[b].Key })
	for i := range reads {
		reads[i].ID = firstID + int64(i)
	}
	return reads
}
