//go:build etcd

package main

import (
	"net"
	"os/exec"
)

const peerPort = "2380"

// shortTimeouts are the time-outs that etcd's documentation recommends for a round trip of 10 ms
// (https://etcd.io/docs/v3.5/tuning/#time-parameters).
var shortTimeouts = []string{"--heartbeat-interval", "10", "--election-timeout", "100"}

// node runs etcd with its default settings, or with short time-outs (--short-timeouts).
func node(arguments []string) error {
	m, err := parseMemberFlags(arguments)
	if err != nil {
		return err
	}
	_, port, _ := net.SplitHostPort(m.address)
	options := m.etcdOptions(m.dir, port, peerPort)
	if m.shortTimeouts {
		options = append(options, shortTimeouts...)
	}
	return runPrograms(exec.Command("etcd", options...))
}
