# Used by gopath.sh.
version=$(dpkg-query -W -f '${source:Upstream-Version}' golang-etcd-server-dev)
