//go:build !nodqlite

package main

import (
	"context"
	"fmt"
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
	node := startNodeWithLargeValues(t)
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
			proxy := startProxy(t, node)
			proxy.cutSilently()
			cluster := clusterOf(node)
			cluster.dial = proxy.dial
			link := connect(t, cluster)
			proxy.cutAfter(c.received)

			ctx, cancel := context.WithTimeout(context.Background(), 300*time.Millisecond)
			defer cancel()
			rescue := time.AfterFunc(10*time.Second, cluster.Cut)
			reply := link.Do(ctx, &c.op)[0]

			if !rescue.Stop() {
				t.Fatal("the deadline did not end the read")
			}
			if reply.outcome() != c.outcome || reply.TimedOut != (c.outcome == Unknown) || !reply.Broken || reply.Result != "" {
				t.Errorf("expected the outcome %s on a broken link, received %+v", c.outcome, reply)
			}
		})
	}
}

func TestTheDeadlineOfAReadDoesNotOutlastIt(t *testing.T) {
	link := connect(t, clusterOf(startNodeWithLargeValues(t)))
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

// startNodeWithLargeValues starts a node whose register 0 has one large value, and whose list 0 has two.
func startNodeWithLargeValues(t *testing.T) string {
	t.Helper()
	node := startNode(t)
	cluster := clusterOf(node)
	if err := cluster.Setup(context.Background(), cluster.config); err != nil {
		t.Fatal(err)
	}
	link := connect(t, cluster)
	for _, op := range []Operation{{Kind: Write, Value: 1}, {Kind: Append, Value: 1}, {Kind: Append, Value: 2}} {
		op.Padding = largeValueBytes
		if reply := link.Do(context.Background(), &op)[0]; reply.Reason != "" {
			t.Fatal(reply.Error)
		}
	}
	return node
}

func clusterOf(node string) *Cluster {
	return NewCluster(stubConfig(func(c *Config) { c.Addresses = []string{node} }), StartClock())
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
