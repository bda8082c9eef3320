package main

import (
	"bytes"
	"encoding/json"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestALoadInSlicesStoresItsKeysAndThenRunsWhatItIsTold(t *testing.T) {
	clock, dir, events := StartClock(), t.TempDir(), &bytes.Buffer{}
	var sent int64
	target := &stub{clock: clock, service: time.Millisecond, onSend: func(n int) { atomic.AddInt64(&sent, int64(n)) }}
	config := stubConfig(func(c *Config) { c.Arrivals.Kind, c.Keys.Count = "slices", 300 })
	orders := strings.NewReader(`{"kind":"write","workers":1,"ms":100}` + "\n" + `{"kind":"read","workers":3,"ms":100}` + "\n")
	if err := RunLoad(config, clock, inTurn(target), dir, events, Signals{Slices: orders}); err != nil {
		t.Fatal(err)
	}
	var slices [2]struct {
		First      int `json:"first_operation"`
		Operations int `json:"operations"`
		EmptyReads int `json:"empty_reads"`
	}
	for i, line := range strings.Split(events.String(), "\n")[1:3] {
		if err := json.Unmarshal([]byte(line), &slices[i]); err != nil {
			t.Fatal(err)
		}
	}
	writes, reads := slices[0], slices[1]
	rows, _ := readAttempts(t, filepath.Join(dir, "attempts.csv"))
	if writes.Operations == 0 || reads.First != writes.Operations || len(rows) != writes.Operations+reads.Operations {
		t.Fatalf("%d rows for the slices %+v", len(rows), slices)
	}
	if stored := int(sent) - len(rows); stored != 300 {
		t.Errorf("%d writes were not recorded, expected one for each of 300 keys", stored)
	}
	for i, row := range rows {
		if isWrite := i < writes.Operations; (row["op"] == "write") != isWrite || isWrite && row["client"] != "0" {
			t.Fatalf("row %d: %v", i, row)
		}
	}
	// the stub keeps no values
	if writes.EmptyReads != 0 || reads.EmptyReads == 0 || reads.EmptyReads != reads.Operations {
		t.Errorf("empty reads: %+v", slices)
	}
}

func TestAMixedSliceHasTheConfiguredMixAfterASliceOfWrites(t *testing.T) {
	clock, dir := StartClock(), t.TempDir()
	config := stubConfig(func(c *Config) { c.Arrivals.Kind, c.Mix = "slices", MixConfig{Read: 3, Write: 1} })
	orders := strings.NewReader(`{"kind":"write","workers":1,"ms":0}` + "\n" + `{"kind":"mixed","workers":8,"ms":300}` + "\n")
	target := &stub{clock: clock, service: time.Millisecond}
	if err := RunLoad(config, clock, inTurn(target), dir, &bytes.Buffer{}, Signals{Slices: orders}); err != nil {
		t.Fatal(err)
	}
	rows, _ := readAttempts(t, filepath.Join(dir, "attempts.csv"))
	counts := map[string]int{}
	for _, row := range rows {
		counts[row["op"]]++
	}
	if counts["write"] == 0 || counts["read"] <= counts["write"] {
		t.Errorf("expected about three reads for each write, received %v", counts)
	}
}
