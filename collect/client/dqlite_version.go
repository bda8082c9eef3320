//go:build !nodqlite

package main

/*
#cgo LDFLAGS: -ldqlite
#include <dqlite.h>
*/
import "C"

// dqliteVersion returns the version of the dqlite library that this process has loaded, such as 11601 for 1.16.1. The
// program may have been built with another version.
func dqliteVersion() int { return int(C.dqlite_version_number()) }
