//go:build !nodqlite

package main

import (
	"flag"
	"strconv"
	"strings"
	"time"

	"github.com/canonical/go-dqlite"
	"github.com/canonical/go-dqlite/app"
)

type nodeFlags struct {
	dir, address, join, onTerm string
	networkLatencyMs           int
	threshold, trailing        uint64
	busyTimeoutMs              int
	voters, standbys           int
	given                      map[string]bool
}

func parseNodeFlags(arguments []string) (*nodeFlags, error) {
	f := &nodeFlags{given: map[string]bool{}}
	flags := flag.NewFlagSet("dqlite-client node", flag.ContinueOnError)
	flags.StringVar(&f.dir, "dir", "", "`folder` for the node's data")
	flags.StringVar(&f.address, "address", "", "the node's own address, `host:port`")
	flags.StringVar(&f.join, "join", "", "`addresses` of the cluster to join, separated by commas; without them, a node that has no data forms a new cluster")
	flags.StringVar(&f.onTerm, "on-term", "handover", "what to do on SIGTERM or SIGINT: `handover` transfers leadership and closes the node, close only closes it, kill ends it at once")
	flags.IntVar(&f.networkLatencyMs, "network-latency-ms", 0, "the expected network latency in one direction, in `milliseconds`")
	flags.Uint64Var(&f.threshold, "snapshot-threshold", 1024, "the number of log `entries` after which a snapshot is taken")
	flags.Uint64Var(&f.trailing, "snapshot-trailing", 8192, "the number of log `entries` to keep after a snapshot")
	flags.IntVar(&f.busyTimeoutMs, "busy-timeout-ms", 0, "how long a write waits for another write before dqlite refuses it, in `milliseconds`")
	flags.IntVar(&f.voters, "voters", 3, "the number of voters in the cluster: 3, 5, 7 or 9")
	flags.IntVar(&f.standbys, "standbys", 3, "the number of standbys in the cluster")
	if err := flags.Parse(arguments); err != nil {
		return nil, err
	}
	flags.Visit(func(given *flag.Flag) { f.given[given.Name] = true })
	return f, firstError([]error{
		checkNoArguments(flags),
		checkRequired("--dir", f.dir),
		checkRequired("--address", f.address),
		checkAddress("--address", f.address),
		checkAddresses("--join", f.members()),
		oneOf("--on-term", f.onTerm, "handover", "close", "kill"),
		checkBetween("--network-latency-ms", float64(f.networkLatencyMs), 0, 60_000),
		checkBetween("--busy-timeout-ms", float64(f.busyTimeoutMs), 0, 3_600_000),
		oneOf("--voters", strconv.Itoa(f.voters), "3", "5", "7", "9"),
		checkBetween("--standbys", float64(f.standbys), 0, 99),
	})
}

func (f *nodeFlags) members() []string {
	if f.join == "" {
		return nil
	}
	return strings.Split(f.join, ",")
}

// options returns the options that were given. For all others, go-dqlite uses its defaults.
func (f *nodeFlags) options() ([]app.Option, error) {
	options := []app.Option{app.WithAddress(f.address)}
	if members := f.members(); members != nil {
		options = append(options, app.WithCluster(members))
	}
	if f.networkLatencyMs > 0 {
		options = append(options, app.WithNetworkLatency(time.Duration(f.networkLatencyMs)*time.Millisecond))
	}
	if f.given["snapshot-threshold"] || f.given["snapshot-trailing"] {
		options = append(options, app.WithSnapshotParams(dqlite.SnapshotParams{Threshold: f.threshold, Trailing: f.trailing}))
	}
	if f.given["voters"] {
		options = append(options, app.WithVoters(f.voters))
	}
	if f.given["standbys"] {
		options = append(options, app.WithStandBys(f.standbys))
	}
	if f.busyTimeoutMs > 0 {
		option, err := withBusyTimeout(f.busyTimeoutMs)
		if err != nil {
			return nil, err
		}
		options = append(options, option)
	}
	return options, nil
}
