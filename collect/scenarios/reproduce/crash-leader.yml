title: Crash of the leader
question: For how long is the cluster without service when its leader is killed?
workload: reads
workers: 9
client: { arrivals: closed }
at_least_s: 14 # the election takes up to 7 s, and 5 s more show that service is back
max_blocks: 3
fault: { kind: crash, target: leader, inject_at: 1 }
