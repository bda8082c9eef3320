title: Slow CPU on a follower
question: Does a follower that gets a quarter of a CPU slow the cluster down?
workload: write100-then-read
workers: 9
driver: leader
fault: { kind: cpu-limit, target: follower, severity: 0.25, inject_at: 0 }
at_least_s: 20
