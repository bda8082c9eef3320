title: A slow disk on the leader for two minutes, and then a follower crashes
workload: registers
workers: 8
trials: 3
duration: 150
client: { arrivals: closed, mix: { write: 1 }, keys: 10000, value_bytes: 1024 }
faults:
  - { kind: disk-delay, target: leader, severity: 100, inject_at: 10 }
  - { kind: crash, target: follower, inject_at: 130 }
