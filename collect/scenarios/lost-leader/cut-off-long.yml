title: The leader is cut off for eighteen minutes
question: For how long do clients without a deadline wait when the network of the leader is cut in both directions?
expect: >-
  No connection is reset, so that a client waits until its own kernel gives up on the connection. With Linux's defaults
  (tcp_retries2 is 15) that takes about 15 minutes.
workload: registers
workers: 8
client: { rate: 20, fresh_keys: true, final_reads: true }
at_least_s: 1080
nodes: { tcp_retries2: 15 }
fault: { kind: network-cut, target: leader, inject_at: 2 }
