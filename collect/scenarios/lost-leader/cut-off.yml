title: The leader is cut off
question: For how long do clients wait when the network of the leader is cut in both directions?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 48
watch_return: true
fault: { kind: network-cut, target: leader, inject_at: 10 }
