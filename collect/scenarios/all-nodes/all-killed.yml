title: All nodes are killed at once
question: Which acknowledged writes are gone if all servers are killed while their hosts live, and does the system come back by itself?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 45
fault: { kind: all-killed, target: all, inject_at: 10, lift_at: 15 }
