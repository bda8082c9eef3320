# Used by build.sh and test.sh. Copies this program to $work, and sets the build tags of one database. The variable
# DATABASE names the database (default: dqlite). Nothing is downloaded, because $installed has Debian's packages.
# Each database has a packages.sh. It sets $version, and may adapt the copy and $tags to the packages of the database.
set -eu
database=${DATABASE:-dqlite}
installed=${GOCODE:-/usr/share/gocode}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

program=$work/src/dqlite-client
mkdir -p "$program"
databases=$here/../databases
# with a go.mod, go also looks for go.etcd.io/etcd/api/v3 in go.etcd.io/etcd/api, where Debian installs it
cp "$here"/*.go "$here/go.mod" "$program"
tags=nodqlite,$database
. "$databases/$database/packages.sh"

export GO111MODULE=off GOFLAGS= GOPROXY=off GOTOOLCHAIN=local GOPATH="$work:$installed"
export CGO_ENABLED=1 CGO_LDFLAGS_ALLOW=-Wl,-z,now # Go refuses this flag by default, but bookworm's go-dqlite needs it
[ -n "${HOME:-}${GOCACHE:-}" ] || export GOCACHE="$work/cache"
cd "$program"
