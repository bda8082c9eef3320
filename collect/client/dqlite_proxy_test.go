//go:build !nodqlite

package main

import (
	"context"
	"net"
	"sync"
	"testing"
)

// proxy forwards connections to one node, and can cut a connection after a number of bytes.
type proxy struct {
	listener net.Listener
	node     string

	mu     sync.Mutex
	armed  bool
	left   int // if armed, the number of bytes before the cut
	silent bool
}

func startProxy(t *testing.T, node string) *proxy {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	p := &proxy{listener: listener, node: node}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go p.serve(conn)
		}
	}()
	return p
}

// cutAfter cuts one connection after this many more bytes of answers. A negative number cuts nothing.
func (p *proxy) cutAfter(bytes int) {
	p.mu.Lock()
	p.armed, p.left = bytes >= 0, bytes
	p.mu.Unlock()
}

// cutSilently keeps cut connections open, so that the client waits for the rest of its answer.
func (p *proxy) cutSilently() {
	p.mu.Lock()
	p.silent = true
	p.mu.Unlock()
}

// dial connects to the node through the proxy. It ignores the address.
func (p *proxy) dial(ctx context.Context, _ string) (net.Conn, error) {
	return (&net.Dialer{}).DialContext(ctx, "tcp", p.listener.Addr().String())
}

func (p *proxy) serve(client net.Conn) {
	defer client.Close()
	node, err := net.Dial("tcp", p.node)
	if err != nil {
		return
	}
	defer node.Close()
	closedByClient := make(chan struct{})
	go func() {
		copyBytes(node, client, func(n int) int { return n })
		node.Close()
		close(closedByClient)
	}()
	copyBytes(client, node, p.passes)
	p.mu.Lock()
	silent := p.silent
	p.mu.Unlock()
	if silent {
		<-closedByClient
	}
}

// passes returns how many of the next n bytes the proxy forwards.
func (p *proxy) passes(n int) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.armed {
		return n
	}
	if n <= p.left {
		p.left -= n
		return n
	}
	p.armed = false
	return p.left
}

// copyBytes copies until the connection is cut.
func copyBytes(to, from net.Conn, passes func(int) int) {
	buffer := make([]byte, 4096)
	for {
		n, err := from.Read(buffer)
		if n > 0 {
			passing := passes(n)
			if _, err := to.Write(buffer[:passing]); err != nil || passing < n {
				return
			}
		}
		if err != nil {
			return
		}
	}
}
