package main

import (
	"io"
	"strconv"
	"sync"
	"time"
)

// flushInterval is the time between two writes to the file. It is well below 100 ms, the longest stretch of
// attempts that a killed client is allowed to lose.
const flushInterval = 40 * time.Millisecond

// Totals counts operations by their outcome. Offered is the number of all operations that were due so far.
type Totals struct {
	Offered int64 `json:"offered"`
	OK      int64 `json:"ok"`
	Fail    int64 `json:"fail"`
	Unknown int64 `json:"unknown"`
	Dropped int64 `json:"dropped"`
}

// Recorder writes attempts to a file. Recording an attempt never waits for the file.
type Recorder struct {
	clock      *Clock
	file       io.Writer
	stop       chan struct{}
	writerDone chan struct{}

	mu       sync.Mutex
	rows     []Row
	totals   Totals
	finished int64

	err error // belongs to the writing goroutine until writerDone is closed
}

// NewRecorder writes the header of the file, and starts the goroutine that writes the rest.
func NewRecorder(clock *Clock, file io.Writer) (*Recorder, error) {
	if _, err := io.WriteString(file, attemptsHeader); err != nil {
		return nil, err
	}
	r := &Recorder{clock: clock, file: file, stop: make(chan struct{}), writerDone: make(chan struct{})}
	go r.write()
	return r, nil
}

// CountOffered counts an operation that is due, before its outcome is known.
func (r *Recorder) CountOffered() {
	r.mu.Lock()
	r.totals.Offered++
	r.mu.Unlock()
}

// Record records an attempt that has ended.
func (r *Recorder) Record(row Row) {
	r.mu.Lock()
	r.rows = append(r.rows, row)
	if row.final {
		r.finished++
		r.totals.count(row.overall)
	}
	r.mu.Unlock()
}

// Drop records an operation that is never tried.
func (r *Recorder) Drop(op *Operation) {
	r.Record(Row{op: *op, outcome: Dropped, final: true, overall: Dropped})
}

// Close writes the remaining rows, and returns the first error that occurred while writing.
func (r *Recorder) Close() (Totals, error) {
	close(r.stop)
	<-r.writerDone
	return r.totals, r.err
}

func (t *Totals) count(outcome Outcome) {
	switch outcome {
	case OK:
		t.OK++
	case Fail:
		t.Fail++
	case Unknown:
		t.Unknown++
	case Dropped:
		t.Dropped++
	}
}

func (r *Recorder) write() {
	defer close(r.writerDone)
	ticker := time.NewTicker(flushInterval)
	defer ticker.Stop()
	var rows []Row
	var text []byte
	for stopped := false; !stopped; {
		select {
		case <-ticker.C:
		case <-r.stop:
			stopped = true
		}
		r.mu.Lock()
		rows, r.rows = r.rows, rows[:0]
		nowNs, offered, finished := r.clock.Now(), r.totals.Offered, r.finished
		r.mu.Unlock()
		text = text[:0]
		for i := range rows {
			text = rows[i].appendTo(text)
			rows[i] = Row{}
		}
		text = append(text, "#flushed,"...)
		text = appendInt(text, nowNs, true)
		text = appendInt(text, offered, true)
		text = append(strconv.AppendInt(text, finished, 10), '\n')
		if _, err := r.file.Write(text); err != nil && r.err == nil {
			r.err = err
		}
	}
}
