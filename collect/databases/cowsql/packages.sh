# Used by gopath.sh. cowsql is a fork of dqlite with the same interface and protocol. Only the names in dqlite's files change.
sed -i 's,canonical/go-dqlite,cowsql/go-cowsql,; s,\bdqlite\.Snap,cowsql.Snap,; s,-ldqlite,-lcowsql,; s,dqlite\.h,cowsql.h,; s,dqlite_version_number,cowsql_version_number,' "$program"/*.go
tags=libsqlite3
version=$(dpkg-query -W -f '${source:Upstream-Version}' golang-github-cowsql-go-cowsql-dev)
