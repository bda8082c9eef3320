title: Busy host of a node (needs --hosts)
question: How do reads and writes slow down when CPU hogs run on the host of one node?
workload: registers
workers: 8
at_least_s: 20
fault:
  kind: cpu-contention-host
  target: [leader, follower]
  severity: [1, 3]
  inject_at: 25%
  lift_at: 60%
