title: The leader hands over and ends
question: For how long do clients wait when the leader hands its role over before it ends?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 8
fault: { kind: shutdown, target: leader, inject_at: 2 }
