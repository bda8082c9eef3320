title: The leader freezes
question: For how long do clients wait when the leader’s program freezes?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 68
watch_return: true
fault: { kind: pause, target: leader, inject_at: 10 }
