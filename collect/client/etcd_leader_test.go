//go:build etcd

package main

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
)

func TestTheLeaderOfTheNewestTermIsFollowed(t *testing.T) {
	nodes := map[uint64]*clientv3.Client{1: {}, 2: {}, 3: {}}
	tracker := newLeaderTracker(nil)
	for _, step := range []struct{ node, names, term, followed uint64 }{
		{node: 1, names: 1, term: 2, followed: 1},
		{node: 3, names: 2, term: 3, followed: 1},
		{node: 2, names: 2, term: 3, followed: 2},
		{node: 1, names: 1, term: 2, followed: 2},
	} {
		header := &etcdserverpb.ResponseHeader{MemberId: step.node}
		tracker.observe(nodes[step.node], &etcdserverpb.StatusResponse{Header: header, Leader: step.names, RaftTerm: step.term})
		if tracker.client() != nodes[step.followed] {
			t.Fatalf("another node is followed after %+v", step)
		}
	}
}

// kvNode answers each request after onRequest has returned.
type kvNode struct {
	etcdserverpb.UnimplementedKVServer
	onRequest func(context.Context)
	requests  atomic.Int64
	client    *clientv3.Client
}

func (n *kvNode) receive(ctx context.Context) error {
	n.requests.Add(1)
	n.onRequest(ctx)
	return ctx.Err()
}

func (n *kvNode) Range(ctx context.Context, _ *etcdserverpb.RangeRequest) (*etcdserverpb.RangeResponse, error) {
	return &etcdserverpb.RangeResponse{}, n.receive(ctx)
}

func (n *kvNode) Put(ctx context.Context, _ *etcdserverpb.PutRequest) (*etcdserverpb.PutResponse, error) {
	return &etcdserverpb.PutResponse{}, n.receive(ctx)
}

func (n *kvNode) Txn(ctx context.Context, _ *etcdserverpb.TxnRequest) (*etcdserverpb.TxnResponse, error) {
	return &etcdserverpb.TxnResponse{}, n.receive(ctx)
}

func startKVNode(t *testing.T, onRequest func(context.Context)) *kvNode {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	node, server := &kvNode{onRequest: onRequest}, grpc.NewServer()
	etcdserverpb.RegisterKVServer(server, node)
	go server.Serve(listener)
	t.Cleanup(server.Stop)
	node.client, err = clientv3.New(clientv3.Config{Endpoints: []string{listener.Addr().String()}, Logger: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { node.client.Close() })
	return node
}

func elect(tracker *leaderTracker, node *kvNode, term uint64) {
	header := &etcdserverpb.ResponseHeader{MemberId: 1}
	tracker.observe(node.client, &etcdserverpb.StatusResponse{Header: header, Leader: 1, RaftTerm: term})
}

func sendThrough(tracker *leaderTracker, kind Kind, timeout time.Duration) Reply {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	cluster := &Cluster{clock: StartClock(), leader: tracker}
	return (&link{cluster}).Do(ctx, &Operation{Kind: kind})[0]
}

// replaceLeaderDuring sends a request to a leader that never answers, and is replaced when the request arrives.
func replaceLeaderDuring(t *testing.T, kind Kind, timeout time.Duration) (reply Reply, resent int64) {
	tracker := newLeaderTracker(nil)
	successor := startKVNode(t, func(context.Context) {})
	elect(tracker, startKVNode(t, func(ctx context.Context) {
		elect(tracker, successor, 2)
		<-ctx.Done()
	}), 1)
	reply = sendThrough(tracker, kind, timeout)
	return reply, successor.requests.Load()
}

func TestTheLeadersSuccessorGetsTheWaitingReads(t *testing.T) {
	for _, kind := range []Kind{Read, ReadList} {
		if reply, resent := replaceLeaderDuring(t, kind, 10*time.Second); reply.outcome() != OK || resent != 1 {
			t.Errorf("%v was resent %d times: %+v", kind, resent, reply)
		}
	}
}

func TestTheLeadersSuccessorGetsNoWaitingWrite(t *testing.T) {
	for _, kind := range []Kind{Write, Cas, Append, Txn} {
		if reply, resent := replaceLeaderDuring(t, kind, 300*time.Millisecond); reply.outcome() != Unknown || resent != 0 {
			t.Errorf("%v was resent %d times: %+v", kind, resent, reply)
		}
	}
}

func TestTheLeaderThatStaysKeepsAReadUntilItsDeadline(t *testing.T) {
	tracker := newLeaderTracker(nil)
	var leader *kvNode
	leader = startKVNode(t, func(ctx context.Context) {
		elect(tracker, leader, 2)
		<-ctx.Done()
	})
	elect(tracker, leader, 1)
	if reply := sendThrough(tracker, Read, 300*time.Millisecond); !reply.TimedOut || leader.requests.Load() > 1 {
		t.Errorf("the read was sent %d times: %+v", leader.requests.Load(), reply)
	}
}
