title: Two slow disks of three
workload: registers
workers: 9
client: { arrivals: closed, mix: { write: 1 }, value_bytes: 1024 }
faults:
  - { kind: disk-delay, target: leader, severity: 10, inject_at: 0 }
  - { kind: disk-delay, target: follower, severity: 10, inject_at: 0 }
