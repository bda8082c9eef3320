title: Freeze of the leader, lists
question: Do transactions over several lists stay strictly serializable across a freeze of the leader?
workload: lists
workers: 8
at_least_s: 30
fault:
  kind: pause
  target: leader
  inject_at: 25%
  lift_at: 60%
