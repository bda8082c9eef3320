//go:build !nodqlite

package main

import (
	"context"
	sqldriver "database/sql/driver"
	"errors"
	"fmt"
	"net"
	"sync"
	"syscall"
	"time"

	"github.com/canonical/go-dqlite/client"
	"github.com/canonical/go-dqlite/driver"
	"golang.org/x/sys/unix"
)

// Cluster makes connections to the leader like any program that uses go-dqlite with a sql.DB. By default, one connector
// makes all connections. Since go-dqlite 2.0.0, a connector asks the last leader first. If remember_leader is true,
// older versions ask the last leader first, too. If remember_leader is false, each connection gets a new connector,
// which knows no last leader.
type Cluster struct {
	config Config
	clock  *Clock
	// dial connects to a node. Tests replace it.
	dial func(ctx context.Context, address string) (net.Conn, error)

	mu          sync.Mutex
	connector   sqldriver.Connector
	wires       map[*wire]bool
	cut         bool
	leader      string
	lastProblem string
}

// NewCluster returns a cluster that is reached over TCP.
func NewCluster(config Config, clock *Clock) *Cluster {
	dialer := &net.Dialer{Timeout: time.Duration(config.Timeouts.DialMs) * time.Millisecond}
	return &Cluster{config: config, clock: clock, wires: map[*wire]bool{}, dial: func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := dialer.DialContext(ctx, "tcp", address)
		if err == nil && config.Timeouts.TCPUserMs > 0 {
			err = setUserTimeout(conn.(*net.TCPConn), config.Timeouts.TCPUserMs)
		}
		return conn, err
	}}
}

func setUserTimeout(conn *net.TCPConn, ms int64) error {
	raw, err := conn.SyscallConn()
	if err != nil {
		return err
	}
	var sockoptErr error
	err = raw.Control(func(socket uintptr) {
		sockoptErr = syscall.SetsockoptInt(int(socket), syscall.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(ms))
	})
	return firstError([]error{err, sockoptErr})
}

// search is the state of one search for the leader. It is stored in the context, which go-dqlite passes on to Get and
// dialNode.
type search struct {
	// first is the address of the node to ask first, if any.
	first string
	mu    sync.Mutex
	wires []*wire
}

type searchKey struct{}

// Connect finds the leader and opens the database on it.
func (c *Cluster) Connect(ctx context.Context) (sqldriver.Conn, error) {
	connector, s, err := c.beginSearch()
	if err != nil {
		return nil, err
	}
	conn, err := connector.Connect(context.WithValue(ctx, searchKey{}, s))
	if err != nil {
		return nil, fmt.Errorf("%w; the last problem was: %s", err, c.Problem())
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, w := range s.wires {
		if w.opened {
			c.mu.Lock()
			c.leader = w.address
			c.mu.Unlock()
			return &dqliteLink{conn.(*driver.Conn), w, c.config.UseReturning, c.config.Timeouts.partMs}, nil
		}
	}
	conn.Close()
	return nil, errors.New("go-dqlite connected without dialling")
}

func (c *Cluster) beginSearch() (sqldriver.Connector, *search, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	s, remember := &search{}, c.config.RememberLeader
	if remember != nil && *remember {
		s.first = c.leader
	}
	if c.connector != nil && (remember == nil || *remember) {
		return c.connector, s, nil
	}
	options := []driver.Option{driver.WithLogFunc(c.noteProblem), driver.WithDialFunc(c.dialNode)}
	if c.config.Timeouts.ProbeMs > 0 {
		options = append(options, driver.WithAttemptTimeout(time.Duration(c.config.Timeouts.ProbeMs)*time.Millisecond))
	}
	dqliteDriver, err := driver.New(c, options...)
	if err != nil {
		return nil, nil, err
	}
	c.connector, err = dqliteDriver.OpenConnector(c.config.Database)
	return c.connector, s, err
}

// Driver is required by the interface, and never used.
func (c *Cluster) Driver() sqldriver.Driver { return nil }

// Get tells go-dqlite the addresses of the nodes. go-dqlite asks voters before standbys. So that it begins with the
// node in search.first, the first call of Get presents all other nodes as standbys.
func (c *Cluster) Get(ctx context.Context) ([]client.NodeInfo, error) {
	s, infos := ctx.Value(searchKey{}).(*search), make([]client.NodeInfo, len(c.config.Addresses))
	for i, address := range c.config.Addresses {
		infos[i] = client.NodeInfo{ID: uint64(i + 1), Address: address}
		if s.first != "" && s.first != address {
			infos[i].Role = client.StandBy
		}
	}
	s.first = ""
	return infos, nil
}

// Set is required by the interface. The addresses never change.
func (c *Cluster) Set(context.Context, []client.NodeInfo) error { return nil }

func (c *Cluster) dialNode(ctx context.Context, address string) (net.Conn, error) {
	conn, err := c.dial(ctx, address)
	if err != nil {
		return nil, err
	}
	w := &wire{Conn: conn, address: address, clock: c.clock}
	w.onClose = func() {
		c.mu.Lock()
		delete(c.wires, w)
		c.mu.Unlock()
	}
	s := ctx.Value(searchKey{}).(*search)
	s.mu.Lock()
	s.wires = append(s.wires, w)
	s.mu.Unlock()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.wires[w] = true
	if c.cut {
		conn.Close()
	}
	return w, nil
}

// Cut closes all connections. Connections that are opened later are closed at once. Cancelling a context would
// not end calls of go-dqlite, which only respects the context's deadline.
func (c *Cluster) Cut() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.cut = true
	for w := range c.wires {
		w.Conn.Close()
	}
}

// Problem returns go-dqlite's last message about a node that it could not use.
func (c *Cluster) Problem() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.lastProblem == "" {
		return "no node has answered yet"
	}
	return c.lastProblem
}

func (c *Cluster) noteProblem(level client.LogLevel, format string, arguments ...interface{}) {
	if level >= client.LogWarn {
		c.mu.Lock()
		c.lastProblem = fmt.Sprintf(format, arguments...)
		c.mu.Unlock()
	}
}
