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
	lines := strings.Split(events.String(), "\n")
	for i, line := range lines[len(lines)-4 : len(lines)-2] {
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

func TestStoringKeysTellsItsProgress(t *testing.T) {
	clock, events := StartClock(), &bytes.Buffer{}
	target := &stub{clock: clock, thawNs: clock.Now() + int64(1500*time.Millisecond)}
	config := stubConfig(func(c *Config) { c.Arrivals.Kind, c.Keys.Count = "slices", 1 })
	if err := RunLoad(config, clock, inTurn(target), t.TempDir(), events, Signals{Slices: strings.NewReader("")}); err != nil {
		t.Fatal(err)
	}
	if first := strings.Split(events.String(), "\n")[0]; first != `{"event":"storing","stored":1,"keys":1}` {
		t.Errorf("the first line is %s", first)
	}
}

func TestWithoutAPreloadOnlyTheSlicesWrite(t *testing.T) {
	clock := StartClock()
	var sent int64
	target := &stub{clock: clock, service: time.Millisecond, onSend: func(n int) { atomic.AddInt64(&sent, int64(n)) }}
	config := stubConfig(func(c *Config) { c.Arrivals.Kind, c.Arrivals.SkipPreload = "slices", true })
	orders := strings.NewReader(`{"kind":"write","workers":1,"ms":100}`)
	rows, _ := loadedWith(t, config, clock, inTurn(target), Signals{Slices: orders})
	if len(rows) == 0 || int(sent) != len(rows) {
		t.Errorf("%d writes were sent, and %d recorded", sent, len(rows))
	}
}

func TestWithoutAPreloadOnlyACompareAndSetGetsEmptyRows(t *testing.T) {
	config := stubConfig(func(c *Config) { c.Arrivals.Kind, c.Arrivals.SkipPreload, c.Keys.Count = "slices", true, 300 })
	forWrites := config.emptyRegisters()
	config.Mix.Cas = 1
	if forCas := config.emptyRegisters(); forWrites != 0 || forCas != 300 {
		t.Errorf("%d rows for writes, and %d for compare-and-set", forWrites, forCas)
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
