# The study that `npm run reproduce` measures. Copy it, edit it, and run: npm run reproduce -- mine.yml
# A field that you leave out has the value below, except for the last two. docs/reference/study.md describes all fields.
title: dqlite under steady faults

# Built-in databases, a build of dqlite (mine=../dqlite), or a driver (mydb.ts). Paths are relative to this file.
systems: [dqlite]
# Each node gets an emulated disk of its own, where a flush takes 1 ms. For the machine's disk: nodes: { flush_ms: real }
nodes: 3
trials: 3
# Nodes, load generator and CPU hogs share so many physical cores. `all` lifts the limit.
cpus: 2

# The load under each fault: a closed loop. The workers and the value size are those of the 2022 evaluation.
workers: 9
# Reads and writes are measured separately. For both at once, add `mix: read-mostly`; for skewed keys, `zipf: 0.99`.
client: { keys: 10000, value_bytes: 1024 }

# The numbers of workers in the baseline plot. Each point of writes needs a new cluster, so there are fewer.
curve: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16]
write_curve: [1, 4, 16]

# Each fault hits the leader and, in other runs, a follower. CPU hogs on one machine hit all nodes at once.
# 50% means half of what the node normally uses.
faults: [cpu-contention:3, cpu-limit:0.1, memory-limit:50%, network-delay:10, crash]

# In each trial: the time for the interleaved reads of all configurations, and the length of each run with writes.
read_seconds: 48
write_seconds: 6

# What differs for dqlite. It does not apply to a mixed workload.
dqlite:
  # its client sends one write at a time, so more workers only queue
  write_curve: [1]
  # 2022 also published these levels, for reads and on the leader
  read_faults: [cpu-contention:1, cpu-contention:2, memory-limit:75%]

# A leader crash causes an outage, so it has runs of its own, at a fixed request rate.
crash:
  trials: 3
  workers: 8
  client:
    rate: 1000
    # with more writes, their backlog would outlast the outage by seconds
    mix: { read: 0.975, write: 0.025 }
    # without these two lines, the crash uses the study's keys and values
    keys: 10
    value_bytes: 0
