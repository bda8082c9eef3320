title: The leader’s host fails
question: For how long do clients wait when the leader’s host is gone, so that its address does not answer?
workload: registers
workers: 8
nodes: { address: goes }
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 48
watch_return: true
fault: { kind: crash, target: leader, inject_at: 10 }
