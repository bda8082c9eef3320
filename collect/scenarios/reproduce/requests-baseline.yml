title: Every request without a fault
question: What do clients see without a fault, under the load of the delay?
workload: registers
workers: 8
client: { rate: 100 }
at_least_s: 16
max_blocks: 1
