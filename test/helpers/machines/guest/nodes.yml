title: Faults of nodes and their network
question: Does each take effect? A cluster takes long to start in the guest, so a run has many faults.
workload: registers
workers: 4
client: { rate: 20 }
at_least_s: 26
faults:
  - { kind: cpu-contention, target: leader, severity: 2, inject_at: 1, lift_at: 3 }
  - { kind: cpu-limit, target: follower, severity: 0.01, inject_at: 4, lift_at: 6 }
  - { kind: network-delay, target: leader, severity: 100, inject_at: 7, lift_at: 9 }
  - { kind: memory-limit, target: follower, severity: 5, inject_at: 10, lift_at: 13 }
  - { kind: pause, target: follower, inject_at: 14, lift_at: 15.5 }
  - { kind: network-cut, target: follower, inject_at: 16, lift_at: 17.5 }
  - { kind: transfer, target: leader, inject_at: 19, lift_at: 21 }
  - { kind: crash, target: follower, inject_at: 22, lift_at: 24 }
