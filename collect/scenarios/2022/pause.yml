title: Freeze of a node
question: What do clients see when the leader or a follower freezes and comes back?
workload: kvreadwrite
workers: 9
driver: follower
at_least_s: 30
fault:
  kind: pause
  target: [leader, follower]
  inject_at: 25%
  lift_at: 60%
