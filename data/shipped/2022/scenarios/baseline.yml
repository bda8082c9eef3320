title: No fault
question: How do throughput and latency grow with the number of workers?
workload: write100-then-read
workers: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16]
driver: leader
per_block: 2
