title: Freeze of a node
question: For how long do clients wait when the leader or a follower freezes and goes on?
workload: registers
workers: 8
at_least_s: 30
fault:
  kind: pause
  target: [leader, follower]
  inject_at: 25%
  lift_at: 60%
