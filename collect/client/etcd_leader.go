//go:build etcd

package main

import (
	"context"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	// leaderPollPause is a quarter of etcd's default election time-out.
	leaderPollPause   = 250 * time.Millisecond
	leaderPollTimeout = 5 * time.Second
)

// leaderTracker has the client of the node that leads. It polls, because a deposed leader forwards requests without
// an error.
type leaderTracker struct {
	mu     sync.Mutex
	leader *clientv3.Client
	term   uint64
	// tenure ends when another node becomes the leader.
	tenure    context.Context
	endTenure context.CancelFunc
}

func newLeaderTracker(initial *clientv3.Client) *leaderTracker {
	tracker := &leaderTracker{leader: initial}
	tracker.tenure, tracker.endTenure = context.WithCancel(context.Background())
	return tracker
}

// trackLeader connects to each node, and polls it until the context of the settings ends. The tracker has the client
// initial until a node says that it leads.
func trackLeader(settings clientv3.Config, initial *clientv3.Client) (*leaderTracker, error) {
	tracker := newLeaderTracker(initial)
	for _, endpoint := range settings.Endpoints {
		ofNode := settings
		ofNode.Endpoints = []string{endpoint}
		node, err := clientv3.New(ofNode)
		if err != nil {
			return nil, err
		}
		go tracker.poll(settings.Context, node)
	}
	return tracker, nil
}

func (t *leaderTracker) poll(ctx context.Context, node *clientv3.Client) {
	// clientv3's own Status would open a new connection for each call
	maintenance := etcdserverpb.NewMaintenanceClient(node.ActiveConnection())
	for ctx.Err() == nil {
		callCtx, cancel := context.WithTimeout(ctx, leaderPollTimeout)
		status, err := maintenance.Status(callCtx, &etcdserverpb.StatusRequest{})
		cancel()
		if err == nil {
			t.observe(node, status)
		}
		sleep(ctx, leaderPollPause)
	}
}

// observe follows the newest term, because a slow node may still name itself after it has been replaced.
func (t *leaderTracker) observe(node *clientv3.Client, status *etcdserverpb.StatusResponse) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if status.Leader != status.Header.MemberId || status.RaftTerm < t.term {
		return
	}
	if node != t.leader {
		t.endTenure()
		t.tenure, t.endTenure = context.WithCancel(context.Background())
	}
	t.leader, t.term = node, status.RaftTerm
}

// get reads from the leader. If that is replaced before it answers, the read goes to the new one, because clientv3
// would wait for a dead node until the deadline. A write must not be resent, because it could happen twice.
func (t *leaderTracker) get(ctx context.Context, key string, options ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	for {
		t.mu.Lock()
		leader, tenure := t.leader, t.tenure
		t.mu.Unlock()
		readCtx, cancel := context.WithCancel(ctx)
		stopWatching := context.AfterFunc(tenure, cancel)
		response, err := leader.Get(readCtx, key, options...)
		stopWatching()
		cancel()
		if err == nil || tenure.Err() == nil || ctx.Err() != nil {
			return response, err
		}
	}
}

func (t *leaderTracker) client() *clientv3.Client {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.leader
}
