title: PostgreSQL alone is killed
question: For how long do clients wait when the primary’s PostgreSQL is killed, while its Patroni and etcd go on?
expect: Patroni starts the server again on the same node in its next round, so there is no failover, and no write is lost.
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 20
fault: { kind: crash-server, target: leader, inject_at: 2 }
