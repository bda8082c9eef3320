title: Crash of the leader, under reads and writes
question: For how long is the cluster without service when its leader is killed?
workload: registers
workers: 8
client: { rate: 50 }
at_least_s: 20
per_block: 3
fault: { kind: crash, target: leader, inject_at: 2 }
