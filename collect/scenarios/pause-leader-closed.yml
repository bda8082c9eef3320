title: Freeze of the leader, closed loop
question: How much of a pause does a closed loop hide?
workload: registers
workers: 8
at_least_s: 30
client:
  arrivals: closed
fault:
  kind: pause
  target: leader
  inject_at: 25%
  lift_at: 60%
