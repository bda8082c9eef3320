# The figures, tables and numbers of paper.tex. To use other measurements, change only `data`.
out: figs
defaults:
  data: data/shipped/study
  withoutTitle: true
  labels: { Crash: Leader crash }
figures:
  baseline:
  leader:
    figure: leader-throughput
  tail:
    figure: leader-latency
    statistic: p99
    faults: [cpu-limit, memory-limit, network-delay]
  follower:
    figure: follower-throughput
    faults: [cpu-limit, memory-limit, network-delay]
