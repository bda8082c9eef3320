title: Little memory for a follower
question: Does a follower with little memory slow the cluster down?
workload: write100-then-read
workers: 9
driver: leader
fault: { kind: memory-limit, target: follower, severity: 50, inject_at: 0 }
at_least_s: 45
