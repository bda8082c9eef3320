//go:build postgres

package main

const (
	// allowsOnlyOneWriter is false: PostgreSQL runs writes to different rows at the same time, and makes writes to the same
	// row wait.
	allowsOnlyOneWriter = false
	// multiplexes is false: a connection carries one request at a time.
	multiplexes = false
)
