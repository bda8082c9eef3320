title: All nodes lose power
question: Which acknowledged writes are gone after a power cut of all nodes, and does the system come back by itself?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 55
# the load before the cut is long, so that there is something to lose
fault: { kind: power-cut, target: all, inject_at: 20, lift_at: 25 }
