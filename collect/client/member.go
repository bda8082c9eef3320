package main

import (
	"flag"
	"fmt"
	"net"
	"strings"
)

// memberFlags has the options of a node of etcd or PostgreSQL.
type memberFlags struct {
	dir, address               string
	nodes                      []string
	synchronous, shortTimeouts bool
	electionTimeoutMs          int
}

func parseMemberFlags(arguments []string) (*memberFlags, error) {
	m, nodes := &memberFlags{}, ""
	flags := flag.NewFlagSet("dqlite-client node", flag.ContinueOnError)
	flags.StringVar(&m.dir, "dir", "", "`folder` for the node's data")
	flags.StringVar(&m.address, "address", "", "the node's own address, `host:port`")
	flags.StringVar(&nodes, "nodes", "", "`addresses` of all nodes that form the cluster, separated by commas")
	flags.BoolVar(&m.synchronous, "synchronous", false, "only for PostgreSQL: a write also waits for a standby")
	flags.BoolVar(&m.shortTimeouts, "short-timeouts", false, "short time-outs, which the documentation of the database allows")
	flags.IntVar(&m.electionTimeoutMs, "election-timeout-ms", 0, "only for etcd: its election time-out; default: etcd's own")
	if err := flags.Parse(arguments); err != nil {
		return nil, err
	}
	m.nodes = strings.Split(nodes, ",")
	return m, firstError([]error{
		checkNoArguments(flags),
		checkRequired("--dir", m.dir),
		checkAddress("--address", m.address),
		checkAddresses("--nodes", m.nodes),
	})
}

// etcdOptions returns the options for a member of etcd. Nodes of PostgreSQL also run etcd, because Patroni needs etcd
// to choose their leader.
func (m *memberFlags) etcdOptions(dir, clientPort, peerPort string) []string {
	host := hostOf(m.address)
	members := make([]string, len(m.nodes))
	for i, one := range m.nodes {
		members[i] = fmt.Sprintf("%s=http://%s:%s", hostOf(one), hostOf(one), peerPort)
	}
	client, peer := "http://"+host+":"+clientPort, "http://"+host+":"+peerPort
	return []string{
		"--name", host, "--data-dir", dir, "--initial-cluster", strings.Join(members, ","),
		"--listen-client-urls", client, "--advertise-client-urls", client,
		"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
	}
}

func hostOf(address string) string {
	host, _, _ := net.SplitHostPort(address)
	return host
}
