title: Every request before, during and after a network delay
question: What do clients see while the packets of the leader, or of a follower, are late?
workload: registers
workers: 8
client: { rate: 100 }
at_least_s: 16
max_blocks: 1
fault: { kind: network-delay, target: [follower, leader], severity: 100, inject_at: 4, lift_at: 10 }
