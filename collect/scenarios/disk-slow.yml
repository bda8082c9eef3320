title: A node’s process stalls at each disk write
question: How much longer do reads and writes take when the process of the leader or a follower stalls at each write of its log? The smallest delay shows the cost of the measurement itself.
workload: registers
workers: 8
at_least_s: 20
fault:
  kind: disk-slow
  target: [leader, follower]
  severity: [0.001, 5, 20, 100]
  inject_at: 25%
  lift_at: 60%
