#!/bin/sh
# Starts a second Docker engine for tests. Like an engine in a virtual machine, it has its own network, host name, /run and /var/tmp.
#
#   sh test/helpers/machines/second-engine.sh download FOLDER MIRROR  unpacks the engine of Debian forky (Docker 28 or later) in FOLDER
#   sh test/helpers/machines/second-engine.sh up FOLDER               starts that engine, or else the installed one, at FOLDER/docker.sock
#   sh test/helpers/machines/second-engine.sh down FOLDER             stops the engine, and removes FOLDER
set -eu
folder=$2
programs=$folder/programs
socket=unix://$folder/docker.sock

# Leaves this machine's package lists and packages as they are.
private_apt() {
  apt-get -qq -o Dir::Etc::sourcelist="$folder/apt/sources.list" -o Dir::Etc::sourceparts=- \
    -o Dir::State::lists="$folder/apt/lists" -o Dir::Cache="$folder/apt" "$@"
}

download() {
  mkdir -p "$folder/apt/lists/partial"
  cd "$folder/apt"
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages] $1 forky main" >sources.list
  private_apt update
  private_apt download docker.io containerd tini
  for package in *.deb; do dpkg -x "$package" "$programs"; done
}

up() {
  mkdir -p "$folder/var-tmp"
  # Docker Desktop uses containerd's image store, in which images have other ids
  settings='{}'
  [ ! -d "$programs" ] || settings='{"features": {"containerd-snapshotter": true}}'
  echo "$settings" >"$folder/daemon.json"
  PATH=$programs/usr/sbin:$programs/usr/bin:$PATH setsid unshare --net --mount --uts sh -ec '
    mount -t tmpfs tmpfs /run
    mount --bind "$0/var-tmp" /var/tmp
    hostname docker-vm
    ip link set lo up
    exec "$@"' "$folder" \
    dockerd --config-file "$folder/daemon.json" --data-root "$folder/data" --pidfile "$folder/docker.pid" \
    -H "$socket" -H unix:///run/docker.sock >"$folder/log" 2>&1 </dev/null &
  for _ in $(seq 300); do
    docker -H "$socket" version >/dev/null 2>&1 && return
    sleep 0.2
  done
  echo 'the second engine does not answer:' >&2
  tail -5 "$folder/log" >&2
  exit 1
}

down() {
  [ -d "$folder/apt" ] || [ -d "$folder/var-tmp" ] || { echo "$folder has no second engine" >&2; exit 1; }
  if [ -f "$folder/docker.pid" ]; then
    docker -H "$socket" ps -aq | xargs -r docker -H "$socket" rm -f >/dev/null || true
    kill "$(cat "$folder/docker.pid")" || true
    for _ in $(seq 300); do [ -f "$folder/docker.pid" ] || break; sleep 0.1; done
  fi
  rm -rf "$folder"
}

case $1 in
download) download "$3" ;;
up) up ;;
down) down ;;
*) echo "unknown action $1" >&2; exit 1 ;;
esac
