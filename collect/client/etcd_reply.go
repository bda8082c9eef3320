//go:build etcd

package main

import (
	"context"
	"errors"
	"strings"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// replyForError returns what an error means for a request. While etcd has no leader, it proposes no write. After most other
// errors, such as a time-out or a lost leader, the write may still be committed. The write that exceeds the quota
// happens, although etcd answers ErrNoSpace
// (https://github.com/etcd-io/etcd/blob/v3.5.16/server/etcdserver/apply.go, quotaApplierV3).
func replyForError(err error) Reply {
	if err == nil {
		return Reply{}
	}
	reply := Reply{Reason: Lost, Error: err.Error()}
	etcdErr, code := rpctypes.Error(err), status.Code(err)
	var known rpctypes.EtcdError
	if errors.As(err, &known) { // the library turns etcd's own errors into this type, in which gRPC finds no code
		code = known.Code()
	}
	switch {
	case errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) || code == codes.DeadlineExceeded || code == codes.Canceled:
		reply.TimedOut = true
	case etcdErr == rpctypes.ErrNoLeader || etcdErr == rpctypes.ErrNotLeader:
		reply.Reason = NotLeader
	case etcdErr == rpctypes.ErrNoSpace:
		reply.Reason = ServerError
	case etcdErr == rpctypes.ErrTooManyRequests || code == codes.InvalidArgument:
		reply.Reason = Refused
	case code == codes.Unavailable && strings.Contains(err.Error(), "while dialing"):
		reply.Reason = Unsent
	}
	return reply
}
