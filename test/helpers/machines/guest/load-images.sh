#!/bin/bash
# load-images.sh DATA_ROOT < IMAGES.tar: does `docker load` for the guest, where it would take minutes. It starts an engine of its own.
set -eu
[ $$ = 1 ] || { echo "this needs namespaces of its own: see disk.ts" >&2; exit 1; }

# an empty /run keeps both programs from the sockets of the machine's Docker and containerd
mount -t tmpfs tmpfs /run
unset DOCKER_CONTEXT
export DOCKER_HOST=unix:///run/guest.sock
echo '{}' > /run/daemon.json
dockerd --config-file /run/daemon.json --host $DOCKER_HOST --data-root "$1" --storage-driver overlay2 \
  --bridge none --iptables=false --log-level error &
until docker version > /dev/null 2>&1; do kill -0 $! && sleep 0.5 || exit 1; done
docker load --quiet
kill $! && wait $!
find "$1" -mindepth 1 -maxdepth 1 ! -name image ! -name overlay2 -exec rm -r {} +
