//go:build !nodqlite

package main

const (
	// allowsOnlyOneWriter is true, because dqlite refuses a write while another write runs. The client therefore follows
	// Policy.OneWriter.
	allowsOnlyOneWriter = true
	// multiplexes is false, because a connection carries one request at a time.
	multiplexes = false
)
