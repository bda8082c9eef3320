package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"time"
)

// libraryVersion is the version of the Go package through which this program uses the database, such as go-dqlite or pgx.
// build.sh sets it.
var libraryVersion = "unknown"

// Report is the content of client.json. If it has no totals, the load is still running, or failed.
type Report struct {
	Format    int     `json:"format"`
	Program   string  `json:"program"`
	GoDqlite  string  `json:"go_dqlite"`
	Config    Config  `json:"config"`
	Anchor    Anchor  `json:"anchor"`
	StartedNs int64   `json:"started_ns"`
	EndedNs   int64   `json:"ended_ns,omitempty"`
	Totals    *Totals `json:"totals,omitempty"`
	AnchorEnd *Anchor `json:"anchor_end,omitempty"`
}

// startDelay postpones the first operation, so that client.json is written before the load begins.
const startDelay = 20 * time.Millisecond

func newReport(config Config, clock *Clock) *Report {
	return &Report{
		Format:    1,
		Program:   "dqlite-client",
		GoDqlite:  libraryVersion,
		Config:    config,
		Anchor:    clock.Anchor(),
		StartedNs: clock.Now() + int64(startDelay),
	}
}

func (r *Report) end(clock *Clock, totals Totals) {
	anchor := clock.Anchor()
	r.EndedNs, r.Totals, r.AnchorEnd = clock.Now(), &totals, &anchor
}

func (r *Report) write(dir string) error {
	text, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	path := filepath.Join(dir, "client.json")
	if err := os.WriteFile(path+".tmp", append(text, '\n'), 0o644); err != nil {
		return err
	}
	return os.Rename(path+".tmp", path)
}
