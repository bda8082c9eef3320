//go:build etcd

package main

import (
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func TestTheLeaderOfTheNewestTermIsFollowed(t *testing.T) {
	nodes := map[uint64]*clientv3.Client{1: {}, 2: {}, 3: {}}
	tracker := &leaderTracker{}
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
