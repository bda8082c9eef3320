//go:build !nodqlite && !busytimeout

package main

import (
	"fmt"

	"github.com/canonical/go-dqlite/app"
)

func withBusyTimeout(int) (app.Option, error) {
	return nil, fmt.Errorf("--busy-timeout-ms: go-dqlite %s does not have this setting; use the go-dqlite of Debian sid", libraryVersion)
}
