package main

import (
	"reflect"
	"strconv"
	"testing"
	"time"
)

// verified runs a load of 100 ms with final reads, which go to `final`. It returns the attempts of both.
func verified(t *testing.T, final *stub, signals Signals, change func(*Config)) (load, reads []map[string]string) {
	t.Helper()
	clock := StartClock()
	final.clock, final.cut = clock, make(chan struct{})
	config := stubConfig(func(c *Config) {
		c.DurationMs, c.FinalReads, c.Mix = 100, true, MixConfig{Read: 1, Write: 1}
		change(c)
	})
	rows, totals := loadedWith(t, config, clock, inTurn(&stub{clock: clock}, final), signals)
	checkTotals(t, rows, totals)
	for _, row := range rows {
		if client, _ := strconv.Atoi(row["client"]); client >= config.Arrivals.InFlight {
			reads = append(reads, row)
		} else {
			load = append(load, row)
		}
	}
	return load, reads
}

// successes counts the successful attempts of one kind for each key.
func successes(rows []map[string]string, kind Kind) map[string]int {
	counts := map[string]int{}
	for _, row := range rows {
		if row["op"] == kind.String() && row["outcome"] == "ok" {
			counts[row["key"]]++
		}
	}
	return counts
}

func TestFinalReadsTakeNewConnectionsAndVerifyEachFreshKeyDespiteRefusals(t *testing.T) {
	final := &stub{refuses: true}
	load, reads := verified(t, final, Signals{}, func(c *Config) { c.Keys.Fresh, c.Policy = true, policies["bare"] })
	written := successes(load, Write)
	if len(written) < 30 || !reflect.DeepEqual(written, successes(reads, Read)) {
		t.Fatalf("wrote %v, read %v", written, successes(reads, Read))
	}
	if int(final.tried) != len(reads) || len(reads) <= len(written) {
		t.Fatalf("%d attempts for %d keys, %d on new connections", len(reads), len(written), final.tried)
	}
}

func TestFinalReadsAreOnlyOfListsAndRegistersThatMayHaveChanged(t *testing.T) {
	written := newWrittenKeys()
	written.update(&Operation{Kind: Write, Key: 1}, OK)
	written.update(&Operation{Kind: Cas, Key: 2}, Unknown)
	written.update(&Operation{Kind: Write, Key: 3}, Fail)
	written.update(&Operation{Kind: Read, Key: 4}, OK)
	written.update(&Operation{Kind: Append, Key: 10}, OK)
	written.update(&Operation{Kind: Txn, Steps: []Step{{Append: true, Key: 11}, {Key: 12}}}, OK)
	var found [][3]int64
	for _, op := range written.reads(40) {
		found = append(found, [3]int64{op.ID, int64(op.Kind), op.Key})
	}
	read, list := int64(Read), int64(ReadList)
	if !reflect.DeepEqual(found, [][3]int64{{40, read, 1}, {41, read, 2}, {42, list, 10}, {43, list, 11}}) {
		t.Fatalf("read %v", found)
	}
}

func TestWithFreshKeysAReadMeetsTheLastAcknowledgedWrite(t *testing.T) {
	load, _ := verified(t, &stub{}, Signals{}, func(c *Config) {
		c.Keys.Count, c.Keys.Fresh, c.Arrivals.Kind, c.Arrivals.Workers, c.Arrivals.InFlight = 1, true, "closed", 1, 1
	})
	latest := "0"
	for _, row := range load {
		if isLatest := row["key"] == latest; isLatest != (row["op"] == "read") {
			t.Fatalf("%s of key %s after a write of key %s", row["op"], row["key"], latest)
		}
		latest = row["key"]
	}
}

func TestFinalReadsWaitUntilTheClusterHasSettled(t *testing.T) {
	settled := make(chan struct{})
	time.AfterFunc(400*time.Millisecond, func() { close(settled) })
	final := &stub{onSend: func(int) {
		select {
		case <-settled:
		default:
			t.Error("a final read came before the signal")
		}
	}}
	if _, reads := verified(t, final, Signals{Settled: settled}, func(c *Config) { c.FinalWaitMs = 3_600_000 }); len(reads) == 0 {
		t.Fatal("expected final reads, received none")
	}
}

func TestFinalReadsAreDueAWholeDurationAfterTheFirstOperation(t *testing.T) {
	load, reads := verified(t, &stub{}, Signals{}, func(c *Config) {
		c.Arrivals.RatePerS, c.Arrivals.Spacing, c.Mix = 50, "poisson", MixConfig{Write: 1}
	})
	first, _ := strconv.Atoi(load[0]["intended_ns"])
	final, _ := strconv.Atoi(reads[0]["intended_ns"])
	if after := time.Duration(final - first); after < 100*time.Millisecond {
		t.Fatalf("the first final read was due after %v", after)
	}
}

func TestFinalReadsEndWhenTheirTimeIsUp(t *testing.T) {
	_, reads := verified(t, &stub{service: time.Hour}, Signals{}, func(c *Config) { c.FinalTimeoutMs = 200 })
	if len(reads) == 0 || len(successes(reads, Read)) > 0 {
		t.Fatalf("expected reads without an answer, received %v", reads)
	}
}

func TestFinalReadsGoOnWhileTheySucceed(t *testing.T) {
	unread := func(service time.Duration, limitMs int64) int {
		load, reads := verified(t, &stub{service: service}, Signals{}, func(c *Config) {
			c.Keys.Fresh, c.Connections, c.FinalTimeoutMs, c.FinalLimitMs = true, 1, 500, limitMs
		})
		return len(successes(load, Write)) - len(successes(reads, Read))
	}
	if n := unread(40*time.Millisecond, 3_600_000); n > 0 {
		t.Errorf("%d keys are unread, although reads kept succeeding", n)
	}
	if unread(40*time.Millisecond, 0) <= 0 {
		t.Error("without a limit of their own, expected the reads to end after final_timeout_ms")
	}
	if unread(time.Hour, 3_600_000) <= 0 {
		t.Error("expected reads that hang to end after final_timeout_ms")
	}
}
