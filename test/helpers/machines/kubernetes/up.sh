#!/bin/bash
# Starts a real Kubernetes with one node, on which collect/examples/kubernetes can be applied. It pulls no image, and does not use Docker.
#
#   bash up.sh DIR      needs root, cgroup v1, containerd, runc, iptables, iproute2, openssl and micromamba
#   DIR/in COMMAND      runs a command in its network, with its kubectl
#   bash down.sh DIR
#
# All of it lives in namespaces of its own (see node.sh). Its network has no way out, so its API needs no further protection.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
mkdir -p "${1:?usage: up.sh DIR}" && dir=$(cd "$1" && pwd)
tools=${TOOLS:-$dir/tools}
[ ! -e "$dir/pid" ] || { echo "$dir is in use: run down.sh first" >&2; exit 1; }
[ -d /sys/fs/cgroup/memory ] || { echo "this script is written for cgroup v1" >&2; exit 1; }

[ -x "$tools/bin/kubelet" ] ||
  micromamba create -q -y -p "$tools" --override-channels -c conda-forge kubernetes-{server,node,client}="${KUBERNETES:-1.34}" etcd
[ -x "$tools/cni/usr/lib/cni/bridge" ] ||
  (cd "$tools" && apt-get download -q containernetworking-plugins && dpkg -x containernetworking-plugins_*.deb cni)

state=$dir/state
mkdir -p "$state"/{logs,cni,images} && cd "$state"

# image NAME ENTRYPOINT PROGRAM...: writes an archive as `docker save` does, with these programs and their libraries
image() {
  local name=$1 entrypoint=$2 folder=images/$1
  shift 2
  mkdir -p "$folder/root/bin" && cp -L "$@" "$folder/root/bin/"
  for library in $(ldd "$@" 2>/dev/null | grep -oP '^\t.*?\K/\S+' | sort -u); do cp --parents -L "$library" "$folder/root"; done
  tar -C "$folder/root" -cf "$folder/layer.tar" .
  cat > "$folder/config.json" <<END
{"architecture":"$(dpkg --print-architecture)","os":"linux","config":{"Env":["PATH=/bin"],"Entrypoint":$entrypoint},
 "rootfs":{"type":"layers","diff_ids":["sha256:$(sha256sum < "$folder/layer.tar" | cut -d' ' -f1)"]}}
END
  echo "[{\"Config\":\"config.json\",\"RepoTags\":[\"$name-example:1\"],\"Layers\":[\"layer.tar\"]}]" > "$folder/manifest.json"
  tar -C "$folder" -cf "images/$name.tar" manifest.json config.json layer.tar && rm -r "$folder"
}
image pause '["sleep","infinity"]' /bin/sleep
image etcd '["etcd"]' "$tools/bin/etcd" /bin/sh

token=$(openssl rand -hex 16)
echo "$token,admin,1,system:masters" > tokens.csv
openssl req -x509 -newkey rsa:2048 -nodes -days 7 -subj /CN=lab -addext subjectAltName=IP:10.244.0.1 -keyout key.pem -out cert.pem 2>/dev/null
cat > kubeconfig <<END
{"apiVersion":"v1","kind":"Config","current-context":"kind-failover",
 "clusters":[{"name":"lab","cluster":{"server":"https://10.244.0.1:6443","certificate-authority":"cert.pem"}}],
 "users":[{"name":"admin","user":{"token":"$token"}}],"contexts":[{"name":"kind-failover","context":{"cluster":"lab","user":"admin"}}]}
END
cat > cni/lab.conflist <<END
{"cniVersion":"0.4.0","name":"lab","plugins":[{"type":"bridge","bridge":"lab0","isDefaultGateway":true,"hairpinMode":true,
 "ipam":{"type":"host-local","subnet":"10.244.0.0/24"}}]}
END
cat > containerd.toml <<END
version = 2
root = "$state/containerd/root"
state = "$state/containerd/state"
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs", "io.containerd.snapshotter.v1.zfs"]
[grpc]
address = "$state/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "pause-example:1"
restrict_oom_score_adj = true # a lower score would need CAP_SYS_RESOURCE
disable_apparmor = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "$tools/cni/usr/lib/cni"
conf_dir = "$state/cni"
END
cat > kubelet.yml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix://$state/containerd.sock
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
protectKernelDefaults: true # refuse to start, rather than change the kernel's settings
cgroupsPerQOS: false
enforceNodeAllocatable: []
failSwapOn: false
oomScoreAdj: 0
localStorageCapacityIsolation: false
imageGCHighThresholdPercent: 100
evictionHard: { memory.available: 10Mi }
resolvConf: ""
volumePluginDir: $state/volume-plugins
END

# Control groups below those of this shell, so that its limits still apply. The node sees them as the root
for controller in cpu cpuacct cpuset memory devices freezer blkio pids systemd; do
  parent=/sys/fs/cgroup/$controller$(grep -P "[:,=]$controller[:,]" /proc/self/cgroup | cut -d: -f3)
  mkdir -p "$parent/kubernetes-lab-$$" && echo "$parent/kubernetes-lab-$$" >> "$dir/cgroups"
  [ $controller != cpuset ] || for file in cpuset.cpus cpuset.mems; do cat "$parent/$file" > "$parent/kubernetes-lab-$$/$file"; done
done
(
  while read -r group; do echo $BASHPID > "$group/cgroup.procs"; done < "$dir/cgroups"
  exec env -i PATH="$tools/bin:/usr/sbin:/usr/bin:/sbin:/bin" HOME="$state" \
    setsid unshare --net --mount --uts --ipc --cgroup --pid --fork --kill-child --mount-proc bash "$here/node.sh"
) > logs/node.log 2>&1 < /dev/null &
sleep 1
pgrep -P $! > "$dir/pid" || { cat logs/node.log >&2; exit 1; } # the first process of the namespaces
cat > "$dir/in" <<END
#!/bin/bash
KUBECONFIG="$state/kubeconfig" KUBECACHEDIR="$state/cache" PATH="$tools/bin:\$PATH" exec nsenter --net --target $(cat "$dir/pid") \\
  env -u HTTP_PROXY -u HTTPS_PROXY -u http_proxy -u https_proxy "\$@"
END
chmod +x "$dir/in"

# It has no provisioner, so the volumes are made here
for n in 0 1 2; do
  cat <<END
{"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"data-$n"},"spec":{"capacity":{"storage":"1Gi"},
 "accessModes":["ReadWriteOnce"],"hostPath":{"path":"/var/lib/lab/$n","type":"DirectoryOrCreate"}}}
END
done > volumes.json
for _ in $(seq 90); do "$dir/in" kubectl apply -f volumes.json > logs/apply.log 2>&1 && "$dir/in" kubectl get namespace default > /dev/null && exit 0; sleep 1; done
echo "see $state/logs" >&2
exit 1
