title: Faults of disks
question: Does each take effect?
workload: registers
workers: 4
client: { rate: 20 }
at_least_s: 32
faults:
  - { kind: disk-throttle, target: follower, severity: 10000, inject_at: 2, lift_at: 5 }
  - { kind: disk-slow, target: leader, severity: 50, inject_at: 6, lift_at: 9 }
  - { kind: disk-full, target: follower, inject_at: 10, lift_at: 13 }
  - { kind: disk-read-only, target: follower, inject_at: 15, lift_at: 17 }
  - { kind: power-cut, target: all, inject_at: 23, lift_at: 26 }
