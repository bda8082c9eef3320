#!/bin/sh
# Vets dqlite-client and runs its tests; arguments go to `go test`, such as -run NAME or -bench .
set -eu
here=$(cd "$(dirname "$0")" && pwd)
. "$here/gopath.sh"
# with -trimpath, the cache would give vet the cgo files of an earlier copy, which is gone. This file makes each copy differ
echo "package main // $work" >copy.go
go vet -trimpath -tags "$tags" dqlite-client
go test -count=1 -timeout 120s -trimpath -tags "$tags" -ldflags "-X dqlite-client.libraryVersion=$version" "$@" dqlite-client
