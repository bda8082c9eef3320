//go:build etcd

package main

const (
	// allowsOnlyOneWriter is false, because etcd orders concurrent writes by itself. So Policy.OneWriter has no effect here.
	allowsOnlyOneWriter = false
	// multiplexes is true, because one connection (HTTP/2) carries any number of requests at a time.
	multiplexes = true
)
