title: The leader’s program is killed
question: For how long do clients wait when the leader’s program is killed on a host that stays alive?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 28
watch_return: true
fault: { kind: crash, target: leader, inject_at: 10 }
