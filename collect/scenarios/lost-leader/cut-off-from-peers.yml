title: The leader is cut off from its peers
question: For how long do clients wait, and which writes are lost, when the leader loses all other nodes, but clients still reach it?
expect: >-
  A leader that needs a majority for each write acknowledges no more of them, and loses none. A primary with asynchronous replicas goes on
  acknowledging writes until it notices the cut, and its successor lacks them.
workload: registers
workers: 8
client: { rate: 50, fresh_keys: true, final_reads: true }
at_least_s: 68
watch_return: true
fault: { kind: network-cut-peers, target: leader, inject_at: 10 }
