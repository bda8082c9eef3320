// dqlite-client is either a node of a cluster, or a client that puts a load on the cluster and records every attempt.
// The files of a database begin with its name, and build tags choose one database. See docs/reference/client.md.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"
)

const usage = "usage: dqlite-client node --dir DIR --address HOST:PORT [options: see dqlite-client node -h]\n" +
	"       dqlite-client load --config FILE --out DIR\n"

func main() {
	if len(os.Args) < 2 {
		fmt.Fprint(os.Stderr, usage)
		os.Exit(2)
	}
	var err error
	switch os.Args[1] {
	case "node":
		err = node(os.Args[2:])
	case "load":
		err = load(os.Args[2:])
	default:
		err = fmt.Errorf("expected node or load, received %q\n%s", os.Args[1], usage)
	}
	if errors.Is(err, flag.ErrHelp) {
		os.Exit(2)
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "dqlite-client: %v\n", err)
		os.Exit(1)
	}
}

func load(arguments []string) error {
	flags := flag.NewFlagSet("dqlite-client load", flag.ContinueOnError)
	path := flags.String("config", "", "the configuration, a JSON `file`")
	out := flags.String("out", "", "`folder` for client.json and attempts.csv")
	if err := flags.Parse(arguments); err != nil {
		return err
	}
	if err := firstError([]error{checkRequired("--config", *path), checkRequired("--out", *out), checkNoArguments(flags)}); err != nil {
		return err
	}
	config, err := ReadConfig(*path)
	if err != nil {
		return err
	}
	clock := StartClock()
	signals := Signals{Stop: closedBy(syscall.SIGTERM, syscall.SIGINT), Settled: closedBy(syscall.SIGUSR1), Slices: os.Stdin}
	return RunLoad(config, clock, func(c Config) Target { return NewCluster(c, clock) }, *out, os.Stdout, signals)
}

// closedBy returns a channel that is closed when the program receives one of these signals.
func closedBy(signals ...os.Signal) <-chan struct{} {
	received, closed := make(chan os.Signal, 1), make(chan struct{})
	signal.Notify(received, signals...)
	go func() {
		<-received
		close(closed)
	}()
	return closed
}

func checkRequired(option, value string) error {
	if value == "" {
		return fmt.Errorf("%s: expected a value, received none", option)
	}
	return nil
}

func checkNoArguments(flags *flag.FlagSet) error {
	if flags.NArg() > 0 {
		return fmt.Errorf("expected options, received %q", flags.Arg(0))
	}
	return nil
}
