//go:build etcd

package main

import (
	"net"
	"os/exec"
	"strconv"
)

const peerPort = "2380"

// timeoutOptions returns nothing for etcd's defaults. Short time-outs are those that its documentation recommends for a
// round trip of 10 ms (https://etcd.io/docs/v3.5/tuning/#time-parameters).
func timeoutOptions(m *memberFlags) []string {
	if !m.shortTimeouts && m.electionTimeoutMs == 0 {
		return nil
	}
	heartbeatMs, electionMs := 100, 1000
	if m.shortTimeouts {
		heartbeatMs, electionMs = 10, 100
	}
	if m.electionTimeoutMs > 0 {
		electionMs = m.electionTimeoutMs
	}
	// as in both of those settings, a time-out spans at least ten heartbeats
	if heartbeatMs > electionMs/10 {
		heartbeatMs = electionMs / 10
	}
	return []string{"--heartbeat-interval", strconv.Itoa(heartbeatMs), "--election-timeout", strconv.Itoa(electionMs)}
}

// node runs etcd.
func node(arguments []string) error {
	m, err := parseMemberFlags(arguments)
	if err != nil {
		return err
	}
	_, port, _ := net.SplitHostPort(m.address)
	options := append(m.etcdOptions(m.dir, port, peerPort), timeoutOptions(m)...)
	return runPrograms(exec.Command("etcd", options...))
}
