//go:build etcd

package main

import (
	"context"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func TestTheReplyFollowsFromEtcdsError(t *testing.T) {
	for expected, errs := range map[Reason][]error{
		"":          {nil},
		NotLeader:   {rpctypes.ErrGRPCNoLeader, rpctypes.ErrGRPCNotLeader},
		Refused:     {rpctypes.ErrGRPCRequestTooLarge, rpctypes.ErrGRPCTooManyOps, rpctypes.ErrGRPCRequestTooManyRequests, status.Error(codes.InvalidArgument, "new")},
		Unsent:      {status.Error(codes.Unavailable, "transport: Error while dialing: connection refused")},
		ServerError: {rpctypes.ErrGRPCNoSpace},
		Lost: {rpctypes.ErrGRPCTimeout, rpctypes.ErrGRPCTimeoutDueToLeaderFail, rpctypes.ErrGRPCLeaderChanged, rpctypes.ErrGRPCStopped,
			status.Error(codes.Unavailable, "error reading from server: EOF")},
	} {
		for _, err := range errs {
			// the library passes each error through rpctypes.Error
			if reply := replyForError(rpctypes.Error(err)); reply.Reason != expected || reply.TimedOut {
				t.Errorf("%v: expected %s, received %+v", err, expected, reply)
			}
		}
	}
}

func TestTheReplyAtADeadlineIsUnknown(t *testing.T) {
	for _, err := range []error{context.DeadlineExceeded, context.Canceled, status.Error(codes.DeadlineExceeded, "late")} {
		if reply := replyForError(err); reply.outcome() != Unknown || !reply.TimedOut {
			t.Errorf("%v: received %+v", err, reply)
		}
	}
}
