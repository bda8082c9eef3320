title: A slow disk
question: How do reads and writes slow down when each flush of the leader’s or a follower’s disk takes longer?
workload: registers
workers: 8
at_least_s: 20
fault:
  kind: disk-delay
  target: [leader, follower]
  severity: [1, 10, 100]
  inject_at: 25%
  lift_at: 60%
