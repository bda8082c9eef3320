module dqlite-client

// the Go of Debian bookworm
go 1.19

// This stands for the Go packages that Debian has installed, whose versions differ by release. vendor.sh provides it.
require debian.invalid/packages v0.0.0
