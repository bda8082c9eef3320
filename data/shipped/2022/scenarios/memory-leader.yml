title: Little memory for the leader
question: How does throughput fall as the leader gets less memory?
workload: write100-then-read
workers: 9
driver: leader
fault: { kind: memory-limit, target: leader, severity: [100, 50, 30], inject_at: 0 }
at_least_s: 45
