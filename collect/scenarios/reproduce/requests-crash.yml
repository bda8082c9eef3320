title: Every request before, during and after a crash of the leader
question: What do clients see when the leader is killed, and started again later?
workload: registers
workers: 8
client: { rate: 100 }
at_least_s: 16
max_blocks: 1
fault: { kind: crash, target: leader, inject_at: 3, lift_at: 13 }
