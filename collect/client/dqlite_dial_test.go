//go:build !nodqlite

package main

import (
	"context"
	"net"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

func TestANewConnectionAsksTheLastLeaderFirstIfTheReleaseOrTheConfigurationSaysSo(t *testing.T) {
	node, gone := startNode(t), freeAddress(t)
	yes, no := true, false
	for remember, expected := range map[*bool]bool{&yes: true, &no: false, nil: !strings.HasPrefix(libraryVersion, "1.")} {
		cluster := NewCluster(stubConfig(func(c *Config) { c.Addresses, c.RememberLeader = []string{gone, node}, remember }), StartClock())
		var mu sync.Mutex
		var asked []string
		dial := cluster.dial
		cluster.dial = func(ctx context.Context, address string) (net.Conn, error) {
			mu.Lock()
			asked = append(asked, address)
			mu.Unlock()
			return dial(ctx, address)
		}
		ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
		defer cancel()
		connect := func() []string {
			asked = nil
			link, err := cluster.Connect(ctx)
			if err != nil {
				t.Fatal(err)
			}
			link.Close()
			return asked
		}
		connect()
		if again := connect(); (len(again) == 1 && again[0] == node) != expected {
			t.Errorf("remembering %v: asked %v (the leader is %s)", remember, again, node)
		}
	}
}

func TestCutEndsTheSearchForALeader(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	cluster := NewCluster(stubConfig(func(c *Config) { c.Addresses = []string{silent.Addr().String()} }), StartClock())
	ctx, end := context.WithCancel(context.Background())
	time.AfterFunc(100*time.Millisecond, func() {
		end()
		cluster.Cut()
	})
	start := time.Now()
	if _, err := Open(cluster, 1).Conn(ctx); err == nil || time.Since(start) > 5*time.Second {
		t.Errorf("expected an error at once, received %v after %v", err, time.Since(start))
	}
}

func TestTheUserTimeoutOfTCPIsThatOfTheConnection(t *testing.T) {
	config := stubConfig(func(c *Config) { c.Timeouts.TCPUserMs = 30_000 })
	conn, err := NewCluster(config, StartClock()).dial(context.Background(), startNode(t))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	raw, err := conn.(*net.TCPConn).SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	raw.Control(func(socket uintptr) {
		if ms, err := syscall.GetsockoptInt(int(socket), syscall.IPPROTO_TCP, unix.TCP_USER_TIMEOUT); ms != 30_000 || err != nil {
			t.Errorf("expected 30000 ms, received %d, %v", ms, err)
		}
	})
}
