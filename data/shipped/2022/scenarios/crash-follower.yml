title: Crash of a follower
question: Does the loss of a follower slow the cluster down?
workload: write100-then-read
workers: 9
driver: leader
fault: { kind: crash, target: follower, inject_at: 2 }
at_least_s: 20
