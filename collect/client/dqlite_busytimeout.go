//go:build !nodqlite && busytimeout

package main

import (
	"time"

	"github.com/canonical/go-dqlite/app"
)

func withBusyTimeout(ms int) (app.Option, error) {
	return app.WithBusyTimeout(time.Duration(ms) * time.Millisecond), nil
}
