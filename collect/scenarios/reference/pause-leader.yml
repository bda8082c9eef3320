title: Freeze of the leader
question: For how long do clients wait when the leader freezes for good?
workload: registers
workers: 8
at_least_s: 30
per_block: 3
fault: { kind: pause, target: leader, inject_at: 5 }
