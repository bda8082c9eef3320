#!/bin/sh
# Copies the Go packages that Debian has installed to vendor/, where go and gopls find them. Nothing is downloaded.
set -eu
installed=${GOCODE:-/usr/share/gocode}/src
[ -d "$installed" ] || { echo "there is no $installed: run npm run setup -- --for process, or set GOCODE to the folder that has src/" >&2; exit 1; }
go=$(go env GOVERSION | grep -oE '[0-9]+\.[0-9]+' | head -n 1)
cd "$(dirname "$0")"
rm -rf vendor
cp -RH "$installed" vendor

# The client imports go-dqlite without a major version, so that it fits every release. The copy must then do the same.
# go refuses the linker flag of bookworm's go-dqlite.
find vendor -type f -path '*/canonical/go-dqlite/*.go' -exec sed -i -E 's,(canonical/go-dqlite)/v[0-9]+,\1,; s/ -Wl,-z,now//' {} +

# Debian installs a module such as go.etcd.io/etcd/api/v3 one level up
find vendor -name go.mod | while read -r file; do
  major=$(sed -nE 's,^module .*/(v[0-9]+)$,\1,p' "$file")
  [ -e "${file%go.mod}$major" ] || ln -s . "${file%go.mod}$major"
done

# go takes the version of the language from this list of packages. Without it, packages with generics do not compile.
{
  printf '# debian.invalid/packages v0.0.0\n## explicit; go %s\n' "$go"
  grep -rhoE --include='*.go' '"[a-z0-9.-]+\.[a-z]+/[A-Za-z0-9_./-]+"' . | tr -d '"' | sort -u
} >vendor/modules.txt
