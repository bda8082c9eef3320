#!/bin/sh
# Simulates hosts on this machine for tests. The last one is for the client, and the others are for nodes. Each host is a network
# namespace with its own host name, Docker engine and sshd. A bridge connects the hosts.
#
#   sh test/helpers/machines/hosts-bed.sh up FOLDER [COUNT]      makes 2 to 9 hosts (default: 4), and the hosts file FOLDER/hosts.yml
#   sh test/helpers/machines/hosts-bed.sh down FOLDER            removes the hosts and FOLDER
#   sh test/helpers/machines/hosts-bed.sh kill FOLDER N          kills the engine of host N with its containers
#   sh test/helpers/machines/hosts-bed.sh start FOLDER N         starts the engine of host N again
#   sh test/helpers/machines/hosts-bed.sh run FOLDER N COMMAND…  runs a command in the network of host N
set -eu
action=$1
folder=$2
shift 2

# Each bed has its own number in its names and addresses, so that several can exist at once.
create_bridge() {
  case $1 in [2-9]) ;; *) echo "expected 2 to 9 hosts, got $1" >&2; exit 1 ;; esac
  mkdir "$folder"
  number=77
  while ip link show "dr$number-br" >/dev/null 2>&1; do number=$((number + 1)); done
  ip link add "dr$number-br" type bridge
  echo "dr$number 10.99.$number $1" >"$folder/bed"
}

engine() {
  rm -f "$folder/h$1/docker.pid"
  # `ip netns exec` would mount /sys again, which hides the control groups.
  # Only `nsenter` runs in the background: a shell function in the background would keep this script's output open.
  nsenter --net="/run/netns/$bed-h$1" unshare --uts sh -c 'hostname "$0" && exec setsid "$@"' "host$1" \
    dockerd --data-root "$folder/h$1/data" --exec-root "$folder/h$1/exec" \
    --pidfile "$folder/h$1/docker.pid" -H "unix://$folder/h$1/docker.sock" >"$folder/h$1/log" 2>&1 </dev/null &
  for _ in $(seq 300); do
    docker -H "unix://$folder/h$1/docker.sock" version >/dev/null 2>&1 && return
    sleep 0.2
  done
  echo "the engine of host $1 does not answer:" >&2
  tail -5 "$folder/h$1/log" >&2
  exit 1
}

up() {
  mkdir -p /run/sshd
  ssh-keygen -q -t ed25519 -N '' -f "$folder/user"
  ssh-keygen -q -t ed25519 -N '' -f "$folder/hostkey"
  ip addr add "$net.1/24" dev "$bed-br"
  ip link set "$bed-br" up
  # the rules of another Docker engine may drop packets on bridges
  iptables -w -I FORWARD -i "$bed-br" -o "$bed-br" -j ACCEPT
  echo 'hosts:' >"$folder/hosts.yml"
  for n in $hosts; do
    mkdir -p "$folder/h$n"
    ip netns add "$bed-h$n"
    ip link add "$bed-v$n" type veth peer name eth0 netns "$bed-h$n"
    ip link set "$bed-v$n" master "$bed-br" up
    ip -n "$bed-h$n" addr add "$net.1$n/24" dev eth0
    ip -n "$bed-h$n" link set lo up
    ip -n "$bed-h$n" link set eth0 up
    nsenter --net="/run/netns/$bed-h$n" /usr/sbin/sshd -f /dev/null -o HostKey="$folder/hostkey" -o AuthorizedKeysFile="$folder/user.pub" \
      -o StrictModes=no -o UsePAM=no -o PidFile="$folder/h$n/sshd.pid" -o ListenAddress="$net.1$n"
    role=node
    [ "$n" != "$count" ] || role=client
    printf -- '- {name: h%s, ssh: h%s, socket: %s, address: %s, role: %s}\n' \
      "$n" "$n" "$folder/h$n/docker.sock" "$net.1$n" "$role" >>"$folder/hosts.yml"
    printf 'Host h%s\n  HostName %s\n' "$n" "$net.1$n" >>"$folder/ssh_config"
  done
  printf 'ssh_config: %s\n' "$folder/ssh_config" >>"$folder/hosts.yml"
  printf 'Host *\n  User root\n  IdentityFile %s\n  UserKnownHostsFile %s\n  StrictHostKeyChecking accept-new\n  LogLevel ERROR\n' \
    "$folder/user" "$folder/known" >>"$folder/ssh_config"
  for n in $hosts; do engine "$n"; done
}

stop() {
  pid=$(cat "$folder/h$1/docker.pid" 2>/dev/null) || return 0
  kill "-$2" "$pid" 2>/dev/null || true
  for _ in $(seq 100); do [ -d "/proc/$pid" ] || return 0; sleep 0.1; done
}

# Simulates a host that dies: kills the engine, and everything that it had started.
kill_host() {
  docker -H "unix://$folder/h$1/docker.sock" ps -q --no-trunc >"$folder/h$1/running"
  stop "$1" KILL
  while read -r id; do
    for pid in $(pgrep -f "containerd-shim.*$id" || true); do kill -KILL "$pid" $(pgrep -P "$pid") 2>/dev/null || true; done
  done <"$folder/h$1/running"
  [ ! -f "$folder/h$1/exec/containerd/containerd.pid" ] || kill -KILL "$(cat "$folder/h$1/exec/containerd/containerd.pid")" 2>/dev/null || true
}

down() {
  for n in $hosts; do
    sock="unix://$folder/h$n/docker.sock"
    timeout 30 sh -c "docker -H $sock ps -aq | xargs -r docker -H $sock rm -f" >/dev/null 2>&1 || true
    stop "$n" TERM
    kill "$(cat "$folder/h$n/sshd.pid")" 2>/dev/null || true
    ip netns del "$bed-h$n" 2>/dev/null || true
    ip link del "$bed-v$n" 2>/dev/null || true
  done
  ip link del "$bed-br" 2>/dev/null || true
  iptables -w -D FORWARD -i "$bed-br" -o "$bed-br" -j ACCEPT 2>/dev/null || true
  for mount in $(awk -v f="$folder/" 'index($2, f) == 1 {print $2}' /proc/mounts | sort -r); do umount "$mount" || true; done
  rm -rf "$folder"
}

run() {
  namespace=/run/netns/$bed-h$1
  shift
  exec nsenter --net="$namespace" "$@"
}

[ "$action" != up ] || create_bridge "${1:-4}"
read -r bed net count <"$folder/bed"
hosts=$(seq "$count")

case $action in
up) up ;;
down) down ;;
kill) kill_host "$1" ;;
start) engine "$1" ;;
run) run "$@" ;;
*) echo "unknown action $action" >&2; exit 1 ;;
esac
