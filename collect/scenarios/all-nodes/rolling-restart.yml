title: All nodes are restarted in turn
question: What do clients notice when each node is stopped and started, as soon as the one before it is back?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 18
fault: { kind: rolling-restart, target: all, inject_at: 10 }
