title: Slow CPU on the leader
question: What happens when other programs compete with the leader for the host's cores?
workload: write100-then-read
workers: 9
driver: leader
fault: { kind: cpu-contention, target: leader, severity: [1, 2, 3], inject_at: 0 }
at_least_s: 20
