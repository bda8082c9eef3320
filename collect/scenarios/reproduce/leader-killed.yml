title: Crash of the leader, under reads and writes
question: For how long is the cluster without service when its leader is killed?
workload: registers
workers: 8
# with more writes, their backlog would outlast the outage by seconds
client: { rate: 1000, mix: { read: 0.975, write: 0.025 } }
at_least_s: 24
per_block: 3
fault: { kind: crash, target: leader, inject_at: 5 }
