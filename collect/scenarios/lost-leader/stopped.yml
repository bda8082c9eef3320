title: The leader’s program is stopped
question: For how long do clients wait when the leader’s program ends without transferring leadership, on a host that stays alive?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 15
fault: { kind: stop, target: leader, inject_at: 2 }
