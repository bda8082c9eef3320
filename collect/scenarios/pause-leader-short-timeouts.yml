title: Freeze of the leader, short time-outs
question: How much shorter is the outage of a pause when clients give up on a node sooner?
workload: registers
workers: 8
at_least_s: 30
client:
  dial_timeout_s: 0.3
  probe_timeout_s: 0.5
  attempt_timeout_s: 0.5
fault:
  kind: pause
  target: leader
  inject_at: 25%
  lift_at: 60%
