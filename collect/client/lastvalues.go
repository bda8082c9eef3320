package main

import "sync"

// lastValues has, for each register, the last value that was read or written with success. The next compare-and-set of the
// register expects this value.
type lastValues struct {
	mu     sync.Mutex
	values map[int64]*int64
}

func newLastValues() *lastValues { return &lastValues{values: map[int64]*int64{}} }

func (s *lastValues) value(key int64) *int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.values[key]
}

func (s *lastValues) update(op *Operation, reply Reply) {
	if reply.Reason != "" || op.Kind.isOnList() {
		return
	}
	value := reply.Value
	if op.Kind == Write || (op.Kind == Cas && reply.Result == "true") {
		value = &op.Value
	} else if op.Kind == Cas {
		return // a compare-and-set that changed nothing does not tell the register's value
	}
	s.mu.Lock()
	s.values[op.Key] = value
	s.mu.Unlock()
}
