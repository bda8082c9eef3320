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
  trials:
    sql: from performance where fault = 'none' and kind = 'read'
    plot: { mark: line, x: workers, y: p99_ms, center: median, spread: range, height: 80 }
    caption: Tail latency of reads without a fault.
tables:
  peaks:
    sql: >
      select kind as Requests, max(throughput_per_s) as "Peak (1/s)", min(p99_ms) as "Lowest p99 (ms)"
      from performance where fault = 'none' group by all order by all
numbers:
  reads-per-write: >
    select max(throughput_per_s) filter (kind = 'read') / max(throughput_per_s) filter (kind = 'write')
    from performance where fault = 'none'
