title: The leader’s host fails
question: For how long do clients of each database wait when the leader’s host is gone, so that its address does not answer?
workload: registers
workers: 8
client: { rate: 50 }
at_least_s: 50
nodes: { address: goes }
fault: { kind: crash, target: leader, inject_at: 2 }
