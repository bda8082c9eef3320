title: A small study in the guest
trials: 1
kind: read
curve: [1, 16]
client: { keys: 1000 }
read_seconds: 10
# a cluster takes long to start in the guest, so only the leader gets the faults
faults: [cpu-contention:3]
dqlite:
  read_faults: [cpu-limit:0.1, memory-limit:50%, network-delay:10]
crash:
  trials: 1
  client: { rate: 40, keys: 10, value_bytes: 0 }
