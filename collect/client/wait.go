package main

import (
	"context"
	"errors"
	"time"
)

var errWriteLockTimeout = errors.New("this write waited for other writes until its deadline")

// outlasts returns whether the context outlasts a pause.
func outlasts(ctx context.Context, pause time.Duration) bool {
	deadline, bounded := ctx.Deadline()
	return ctx.Err() == nil && (!bounded || time.Until(deadline) > pause)
}

func sleep(ctx context.Context, pause time.Duration) {
	if pause <= 0 {
		return
	}
	timer := time.NewTimer(pause)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-ctx.Done():
	}
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
