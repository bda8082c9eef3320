# Install the packages of the four examples first. With --part, several blocks can run side by side.
scenarios:
  - lost-leader/handed-over
  - lost-leader/killed
  - lost-leader/host-gone
  - lost-leader/cut-off
  - lost-leader/frozen
  - lost-leader/cut-off-from-peers
  - lost-leader/server-killed
databases: [dqlite-sid, cowsql, etcd, etcd-keepalive, postgres, postgres-sync]
stack:
  - ../../../collect/examples/valkey/valkey.ts
  - ../../../collect/examples/valkey/valkey-detector.ts
  - ../../../collect/examples/mongodb/mongodb-w1.ts
  - ../../../collect/examples/mongodb/mongodb-majority.ts
  - ../../../collect/examples/nats/nats.ts
  - ../../../collect/examples/nats/nats-tuned.ts
  - ../../../collect/examples/galera/galera.ts
  - ../../../collect/examples/galera/galera-timeout.ts
hit-first-node: true
skip-unsupported: true
rate: 20
duration: 1 # the scenarios and the systems say how long a run must be
trials: 10
name: failover
out: data/failover-captures
