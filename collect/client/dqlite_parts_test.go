//go:build !nodqlite

package main

import (
	"context"
	"fmt"
	"net"
	"testing"
	"time"
)

// dqlite sends a large result in parts. A row that fills a page of memory ends its part, and the last part is then empty.
const (
	largeValueBytes = 1 << 16
	// partBytes adds a header, the columns' names, the row's other fields, and an end marker.
	partBytes = largeValueBytes + 64
)

func TestADeadlineEndsAReadWhoseResultStopsBetweenTwoParts(t *testing.T) {
	node := startNodeWithLargeValues(t, 2)
	for _, c := range []struct {
		op       Operation
		received int
		outcome  Outcome
	}{
		{Operation{Kind: Read}, 0, Unknown},
		{Operation{Kind: Read}, partBytes, Unknown},
		{Operation{Kind: ReadList}, partBytes, Unknown},
		{Operation{Kind: ReadList}, 2 * partBytes, Unknown},
		{Operation{Kind: Txn, Begin: "BEGIN", Steps: []Step{{Key: 0}}}, answerBytes + partBytes, Fail},
	} {
		t.Run(fmt.Sprintf("%s after %d bytes", c.op.Kind, c.received), func(t *testing.T) {
			reply := readUntilSilence(t, configOf(node), &c.op, c.received, 300*time.Millisecond)
			if reply.outcome() != c.outcome || reply.TimedOut != (c.outcome == Unknown) || !reply.Broken || reply.Result != "" {
				t.Errorf("expected the outcome %s on a broken link, received %+v", c.outcome, reply)
			}
		})
	}
}

func TestAFinalReadWhoseResultStopsEndsAfterOneStep(t *testing.T) {
	config := finalConfig(configOf(startNodeWithLargeValues(t, 2)))
	reply := readUntilSilence(t, config, &Operation{Kind: ReadList}, partBytes, finalStepMs*time.Millisecond)
	if !reply.TimedOut {
		t.Errorf("expected a time-out, received %+v", reply)
	}
}

func TestAFinalReadGoesOnWhileItsPartsArrive(t *testing.T) {
	cluster := NewCluster(finalConfig(configOf(startNodeWithLargeValues(t, 8))), StartClock())
	dial := cluster.dial
	cluster.dial = func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := dial(ctx, address)
		return slowConn{conn}, err
	}
	link := connect(t, cluster)
	ctx, cancel := context.WithTimeout(context.Background(), finalStepMs*time.Millisecond)
	defer cancel()
	if reply := link.Do(ctx, &Operation{Kind: ReadList})[0]; reply.Result != "[1,2,3,4,5,6,7,8]" || ctx.Err() == nil {
		t.Errorf("expected the whole list after more than one step, received %+v", reply)
	}
}

// slowConn takes half a second for a part.
type slowConn struct{ net.Conn }

func (c slowConn) Read(bytes []byte) (int, error) {
	time.Sleep(500 * time.Millisecond * time.Duration(len(bytes)) / partBytes)
	return c.Conn.Read(bytes)
}

func TestTheDeadlineOfAReadDoesNotOutlastIt(t *testing.T) {
	link := connect(t, NewCluster(configOf(startNodeWithLargeValues(t, 2)), StartClock()))
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	if reply := link.Do(ctx, &Operation{Kind: ReadList})[0]; reply.Result != "[1,2]" {
		t.Fatalf("expected the whole list, received %+v", reply)
	}
	<-ctx.Done()
	if reply := link.Do(context.Background(), &Operation{Kind: ReadList})[0]; reply.Result != "[1,2]" {
		t.Errorf("expected the whole list without a deadline, received %+v", reply)
	}
}

// readUntilSilence lets only some bytes of the answer through, and checks that the read ends at its time-out.
func readUntilSilence(t *testing.T, config Config, op *Operation, received int, timeout time.Duration) Reply {
	t.Helper()
	proxy := startProxy(t, config.Addresses[0])
	proxy.cutSilently()
	cluster := NewCluster(config, StartClock())
	cluster.dial = proxy.dial
	link := connect(t, cluster)
	proxy.cutAfter(received)

	deadline := time.Now().Add(timeout)
	ctx, cancel := context.WithDeadline(context.Background(), deadline)
	defer cancel()
	rescue := time.AfterFunc(timeout+4*time.Second, cluster.Cut)
	reply := link.Do(ctx, op)[0]
	if !rescue.Stop() {
		t.Fatal("the deadline did not end the read")
	}
	if time.Now().Before(deadline) {
		t.Fatalf("the read ended before its deadline: %+v", reply)
	}
	return reply
}

// startNodeWithLargeValues starts a node with large values: one in register 0, and `elements` in list 0.
func startNodeWithLargeValues(t *testing.T, elements int64) string {
	t.Helper()
	node := startNode(t)
	cluster := NewCluster(configOf(node), StartClock())
	if err := cluster.Setup(context.Background(), cluster.config); err != nil {
		t.Fatal(err)
	}
	link := connect(t, cluster)
	store := func(kind Kind, value int64) {
		if reply := link.Do(context.Background(), &Operation{Kind: kind, Value: value, Padding: largeValueBytes})[0]; reply.Reason != "" {
			t.Fatal(reply.Error)
		}
	}
	store(Write, 1)
	for value := int64(1); value <= elements; value++ {
		store(Append, value)
	}
	return node
}

func configOf(node string) Config {
	return stubConfig(func(c *Config) { c.Addresses = []string{node} })
}

func connect(t *testing.T, cluster *Cluster) Link {
	t.Helper()
	conn, err := cluster.Connect(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn.(Link)
}
