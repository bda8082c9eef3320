package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
)

// Config says which requests the client sends, and how. Most fields are the client settings of
// docs/reference/scenarios.md, with times in ms. Of the others:
//   - Addresses are the nodes, in the order in which the client asks them for the leader.
//   - DurationMs is how long operations begin, and DrainMs how long the client then waits for those in flight.
//   - The final reads wait up to FinalWaitMs for SIGUSR1. They give up after FinalTimeoutMs without a success, or after
//     FinalLimitMs in all.
//   - FollowLeader sends all requests of etcd to its leader.
//   - Values rise by 1 from FirstValue, so that none is written twice.
//   - A list is replaced by an empty one after ListLength appends.
type Config struct {
	Addresses      []string          `json:"addresses"`
	Database       string            `json:"database"`
	Seed           int64             `json:"seed"`
	DurationMs     int64             `json:"duration_ms"`
	DrainMs        int64             `json:"drain_ms"`
	FinalReads     bool              `json:"final_reads"`
	FinalWaitMs    int64             `json:"final_wait_ms"`
	FinalTimeoutMs int64             `json:"final_timeout_ms"`
	FinalLimitMs   int64             `json:"final_limit_ms"`
	Setup          SetupConfig       `json:"setup"`
	Arrivals       ArrivalsConfig    `json:"arrivals"`
	Connections    int               `json:"connections"`
	RememberLeader *bool             `json:"remember_leader"`
	FollowLeader   bool              `json:"follow_leader,omitempty"`
	FirstValue     int64             `json:"first_value"`
	Keys           KeysConfig        `json:"keys"`
	Mix            MixConfig         `json:"mix"`
	ValueBytes     RangeConfig       `json:"value_bytes"`
	UseReturning   bool              `json:"returning"`
	ListLength     int64             `json:"list_length"`
	Transaction    TransactionConfig `json:"transaction"`
	Policy         Policy            `json:"policy"`
	Timeouts       TimeoutsConfig    `json:"timeouts"`

	ConstantPadding bool `json:"constant_padding,omitempty"`
}

// SetupConfig says whether to create tables, and how long to wait for the cluster.
type SetupConfig struct {
	Create    bool  `json:"create"`
	TimeoutMs int64 `json:"timeout_ms"`
}

// ArrivalsConfig says when operations begin. Kind is open, closed or slices. An open loop drops an operation while
// InFlight others are under way. With slices, the client reads each Slice as a line of JSON from stdin.
type ArrivalsConfig struct {
	Kind     string  `json:"kind"`
	RatePerS float64 `json:"rate_per_s"`
	Spacing  string  `json:"spacing"`
	InFlight int     `json:"in_flight"`
	Workers  int     `json:"workers"`
	// SkipPreload means that a load in slices stores no keys first.
	SkipPreload bool `json:"skip_preload,omitempty"`
}

// KeysConfig says how many keys there are and how they are chosen.
type KeysConfig struct {
	Count        int     `json:"count"`
	Distribution string  `json:"distribution"`
	Exponent     float64 `json:"exponent"`
	Fresh        bool    `json:"fresh"`
}

// MixConfig holds the share of each kind of operation.
type MixConfig struct {
	Read     float64 `json:"read"`
	Write    float64 `json:"write"`
	Cas      float64 `json:"cas"`
	Append   float64 `json:"append"`
	ReadList float64 `json:"read-list"`
	Txn      float64 `json:"txn"`
}

// RangeConfig is a range that includes both ends.
type RangeConfig struct {
	Min int `json:"min"`
	Max int `json:"max"`
}

// TransactionConfig says how long transactions are, what they do, and how they begin.
type TransactionConfig struct {
	Operations  RangeConfig `json:"operations"`
	AppendShare float64     `json:"append_share"`
	Begin       string      `json:"begin"`
}

// TimeoutsConfig has the time-outs. For dial and probe, 0 means the database's default. For tcp_user, 0 means the
// kernel's default. For attempt and operation, 0 means no time-out.
type TimeoutsConfig struct {
	DialMs      int64 `json:"dial_ms"`
	TCPUserMs   int64 `json:"tcp_user_ms"`
	ProbeMs     int64 `json:"probe_ms"`
	AttemptMs   int64 `json:"attempt_ms"`
	OperationMs int64 `json:"operation_ms"`
	// partMs limits each later part of a large result from dqlite, in place of the attempt's deadline. Only final reads
	// set it, because they must succeed even if the whole result takes long.
	partMs int64
}

func defaultConfig() Config {
	return Config{
		Database:    "load",
		Seed:        1,
		DrainMs:     10_000,
		Setup:       SetupConfig{Create: true, TimeoutMs: 60_000},
		Arrivals:    ArrivalsConfig{Spacing: "uniform", InFlight: 4096},
		Connections: 8,
		FirstValue:  1,
		Keys:        KeysConfig{Count: 10, Distribution: "uniform", Exponent: 1},
		ListLength:  50,
		Transaction: TransactionConfig{Operations: RangeConfig{2, 4}, AppendShare: 0.5, Begin: "immediate"},
		Policy:      policies[defaultPolicy],
		Timeouts:    TimeoutsConfig{OperationMs: 10_000},
	}
}

// emptyRegisters returns the number of registers for which an SQL database gets a row without a value. Only a
// compare-and-set needs that row: a write creates it.
func (c Config) emptyRegisters() int {
	if c.Arrivals.SkipPreload && c.Mix.Cas == 0 {
		return 0
	}
	return c.Keys.Count
}

// ReadConfig reads and checks the configuration in a JSON file.
func ReadConfig(path string) (Config, error) {
	config := defaultConfig()
	if err := readJSON(path, &config); err != nil {
		return Config{}, err
	}
	if err := config.Validate(); err != nil {
		return Config{}, fmt.Errorf("%s: %w", path, err)
	}
	return config, nil
}

// readJSON decodes a JSON file into target. Fields that target does not have are errors.
func readJSON(path string, target interface{}) error {
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if err := decodeStrictly(text, target); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}

func decodeStrictly(text []byte, target interface{}) error {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(target); err != nil {
		var wrong *json.UnmarshalTypeError
		if errors.As(err, &wrong) {
			return fmt.Errorf("%s: expected %s, received a JSON %s", wrong.Field, wrong.Type, wrong.Value)
		}
		return err
	}
	if _, err := decoder.Token(); err != io.EOF {
		return errors.New("expected the end of the file after the first JSON object")
	}
	return nil
}
