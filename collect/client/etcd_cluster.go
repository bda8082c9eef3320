//go:build etcd

package main

import (
	"context"
	sqldriver "database/sql/driver"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// Cluster is one client of etcd for all endpoints. It sends requests to the endpoints in turn. All links share this
// client, because a program usually has only one.
type Cluster struct {
	clock    *Clock
	allNodes *clientv3.Client
	// leader is nil unless the configuration says to follow the leader.
	leader *leaderTracker
	// clientErr says why there is no client.
	clientErr error
	cut       context.CancelFunc
}

// The time-outs of Kubernetes' API server, which is the most common client of etcd
// (staging/src/k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go).
const (
	dialTimeout      = 20 * time.Second
	keepaliveTime    = 30 * time.Second
	keepaliveTimeout = 10 * time.Second
)

// NewCluster returns a client that connects in the background. The client tests a connection after probe_ms of silence,
// but never before 10 s, which is a limit of gRPC. The client then waits up to probe_ms for the answer.
func NewCluster(config Config, clock *Clock) *Cluster {
	ctx, cut := context.WithCancel(context.Background())
	settings := clientv3.Config{
		Context: ctx, Endpoints: config.Addresses, Logger: zap.NewNop(),
		DialTimeout: dialTimeout, DialKeepAliveTime: keepaliveTime, DialKeepAliveTimeout: keepaliveTimeout,
	}
	if config.Timeouts.DialMs > 0 {
		settings.DialTimeout = time.Duration(config.Timeouts.DialMs) * time.Millisecond
	}
	if probe := time.Duration(config.Timeouts.ProbeMs) * time.Millisecond; probe > 0 {
		settings.DialKeepAliveTime, settings.DialKeepAliveTimeout = probe, probe
	}
	client, err := clientv3.New(settings)
	cluster := &Cluster{clock: clock, allNodes: client, clientErr: err, cut: cut}
	if err == nil && config.FollowLeader {
		cluster.leader, cluster.clientErr = trackLeader(settings, client)
	}
	return cluster
}

// client returns the client for the next request.
func (c *Cluster) client() *clientv3.Client {
	if c.leader != nil {
		return c.leader.client()
	}
	return c.allNodes
}

func (c *Cluster) get(ctx context.Context, key string, options ...clientv3.OpOption) (*clientv3.GetResponse, error) {
	if c.leader != nil {
		return c.leader.get(ctx, key, options...)
	}
	return c.allNodes.Get(ctx, key, options...)
}

// Connect returns a link that uses the client, which connects by itself.
func (c *Cluster) Connect(context.Context) (sqldriver.Conn, error) {
	return &link{Cluster: c}, c.clientErr
}

// Driver is required by the interface, and never used.
func (c *Cluster) Driver() sqldriver.Driver { return nil }

// Cut ends all requests. Requests that are sent later fail at once.
func (c *Cluster) Cut() { c.cut() }

// Setup removes the keys of an earlier load.
func (c *Cluster) Setup(ctx context.Context, _ Config) error {
	if c.clientErr != nil {
		return c.clientErr
	}
	setupCtx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()
	_, err := c.client().Txn(setupCtx).Then(
		clientv3.OpDelete(registerPrefix, clientv3.WithPrefix()), clientv3.OpDelete(listPrefix, clientv3.WithPrefix())).Commit()
	return err
}
