title: No fault
question: How do throughput and latency grow with the number of workers?
workload: reads
workers: [1, 2, 4, 9, 16] # the scenarios with faults have 9
client: { arrivals: closed }
