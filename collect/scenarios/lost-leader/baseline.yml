title: No fault
question: How long do reads and writes take when nothing disturbs the cluster?
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 24
