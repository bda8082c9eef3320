# Tables of runs and time series, and what an import makes of each. tables.test.ts runs them.

# table or folder: the text of a.csv, or the files of a folder
# options: those of the import
# answers: for each question in turn, the pair of --columns that it names, and that is true here
# runs: a line for each run, with its totals or its intervals. 5×3 stands for 5,5,5
# refusal: in place of runs, a part of the error

- name: a series needs no option with seconds from 0
  table: |
    time,tps
    0,100
    1,120
    2,0
    3,0
    4,80
    5,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with the ends of seconds
  table: |
    second,ops
    1,100
    2,120
    3,0
    4,0
    5,80
    6,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with microseconds
  table: |
    elapsed_us,commits
    0,100
    1000000,120
    2000000,0
    3000000,0
    4000000,80
    5000000,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with units in the cells
  table: |
    elapsed,Requests/s
    1s,100
    2s,120
    3s,0
    4s,0
    5s,80
    6s,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with Unix time under any name
  table: |
    when,throughput
    1760000000000000000,100
    1760000001000000000,120
    1760000002000000000,0
    1760000003000000000,0
    1760000004000000000,80
    1760000005000000000,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with dates
  table: |
    date,qps
    2027-01-15 09:00:00+01:00,100
    2027-01-15 09:00:01+01:00,120
    2027-01-15 09:00:02+01:00,0
    2027-01-15 09:00:03+01:00,0
    2027-01-15 09:00:04+01:00,80
    2027-01-15 09:00:05+01:00,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with times of day across midnight
  table: |
    time,qps
    23:59:58,100
    23:59:59,120
    00:00:00,0
    00:00:01,0
    00:00:02,80
    00:00:03,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with ISO dates across noon
  table: |
    time,qps
    2027-01-15 12:59:57 PM,100
    2027-01-15 12:59:58 PM,120
    2027-01-15 12:59:59 PM,0
    2027-01-15 01:00:00 PM,0
    2027-01-15 01:00:01 PM,80
    2027-01-15 01:00:02 PM,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with American dates
  table: |
    time,qps
    1/15/2027 9:00:00 PM,100
    1/15/2027 9:00:01 PM,120
    1/15/2027 9:00:02 PM,0
    1/15/2027 9:00:03 PM,0
    1/15/2027 9:00:04 PM,80
    1/15/2027 9:00:05 PM,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with dates with slashes
  table: |
    time,qps
    15/01/2027 09:00:00,100
    15/01/2027 09:00:01,120
    15/01/2027 09:00:02,0
    15/01/2027 09:00:03,0
    15/01/2027 09:00:04,80
    15/01/2027 09:00:05,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with the newest row first
  table: |
    time,tps
    5,110
    4,80
    3,0
    2,0
    1,120
    0,100
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with decimal commas
  table: |
    Failover

    Time (s);TPS
    0,0;100,0
    1,0;120,0
    2,0;0,0
    3,0;0,0
    4,0;80,0
    5,0;110,0
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with a table for gnuplot
  table: |
    # time   tps
       0   100
       1   120
       2   0
       3   0
       4   80
       5   110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with JSON Lines
  table: |
    {"t":0,"stats":{"ok":100}}
    {"t":1,"stats":{"ok":120}}
    {"t":2,"stats":{"ok":0}}
    {"t":3,"stats":{"ok":0}}
    {"t":4,"stats":{"ok":80}}
    {"t":5,"stats":{"ok":110}}
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with a JSON document
  table: |-
    {
     "nodes": 3,
     "samples": [
      {
       "t": 0,
       "ok": 100
      },
      {
       "t": 1,
       "ok": 120
      },
      {
       "t": 2,
       "ok": 0
      },
      {
       "t": 3,
       "ok": 0
      },
      {
       "t": 4,
       "ok": 80
      },
      {
       "t": 5,
       "ok": 110
      }
     ]
    }
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with a row for each metric
  table: |
    time,metric,value
    0,tps,100
    0,cpu,7
    1,tps,120
    1,cpu,7
    2,tps,0
    2,cpu,7
    3,tps,0
    3,cpu,7
    4,tps,80
    4,cpu,7
    5,tps,110
    5,cpu,7
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with phases and leaders
  table: |
    t,phase,leader,tps
    0,before,1,100
    1,before,1,120
    2,before,1,0
    3,after,2,0
    4,after,2,80
    5,after,2,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with a target rate
  table: |
    t,target_rps,achieved_rps
    0,150,100
    1,150,120
    2,150,0
    3,150,0
    4,150,80
    5,150,110
  runs:
    - a offered_per_s=150 settings={"rate":150} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series needs no option with a running total that says so
  table: |
    t,cumulative_ops
    1,100
    2,220
    3,220
    4,220
    5,300
    6,410
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: series in columns are different configurations
  table: |
    time,a_tps,b_tps
    0,100,200
    1,120,240
    2,0,0
    3,0,0
    4,80,160
    5,110,220
  runs:
    - a settings={"series":"a"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110
    - b settings={"series":"b"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: series in groups of rows are different configurations
  table: |
    time,build,tps
    0,a,100
    1,a,120
    2,a,0
    3,a,0
    4,a,80
    5,a,110
    0,b,200
    1,b,240
    2,b,0
    3,b,0
    4,b,160
    5,b,220
  runs:
    - a settings={"build":"a"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110
    - b settings={"build":"b"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: series in interleaved rows are different configurations
  table: |
    time,build,tps
    0,a,100
    0.003,b,200
    1,a,120
    1.003,b,240
    2,a,0
    2.003,b,0
    3,a,0
    3.003,b,0
    4,a,80
    4.003,b,160
    5,a,110
    5.003,b,220
  runs:
    - a settings={"build":"a"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110
    - b settings={"build":"b"} | request time_s=0.003,1.003,2.003,3.003,4.003,5.003 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: series in runs on one clock are different configurations
  table: |
    ts,system,tps
    1760000000,a,100
    1760000001,a,120
    1760000002,a,0
    1760000003,a,0
    1760000004,a,80
    1760000005,a,110
    1760000006,b,200
    1760000007,b,240
    1760000008,b,0
    1760000009,b,0
    1760000010,b,160
    1760000011,b,220
  runs:
    - a database=a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110
    - b database=b | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: series in blocks for gnuplot are different configurations
  table: |
    # time tps
    # a
    0 100
    1 120
    2 0
    3 0
    4 80
    5 110


    # b
    0 200
    1 240
    2 0
    3 0
    4 160
    5 220
  runs:
    - a settings={"data_block":"a"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110
    - b settings={"data_block":"b"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: series in files are different configurations
  folder:
    a.csv: |
      t,tps
      0,100
      1,120
      2,0
      3,0
      4,80
      5,110
    b.csv: |
      t,tps
      0,200
      1,240
      2,0
      3,0
      4,160
      5,220
  runs:
    - a settings={"file":"a"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110
    - b settings={"file":"b"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: a clock that starts again begins the next trial
  table: |
    t,tps
    0,100
    1,120
    2,0
    3,0
    4,80
    5,110
    t,tps
    0,100
    1,120
    2,0
    3,0
    4,80
    5,110
  runs:
    - trial-1 | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110
    - trial-2 | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: reads and writes are one run, and count once
  table: |
    t,op,tps
    0,GET,100
    0,PUT,200
    1,GET,120
    1,PUT,240
    2,GET,0
    2,PUT,0
    3,GET,0
    3,PUT,0
    4,GET,80
    4,PUT,160
    5,GET,110
    5,PUT,220
  runs:
    - a | read time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110 | write time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: reads and writes are one run, and count once
  table: |
    t,tps,reads,writes
    0,300,100,200
    1,360,120,240
    2,0,0,0
    3,0,0,0
    4,240,80,160
    5,330,110,220
  runs:
    - a | read time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110 | write time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: counts become rates, and latencies milliseconds
  table: |
    t_ms,ok,errors,p95_us
    0,100,0,1500
    500,120,0,1500
    1000,0,3,0
    1500,0,3,0
    2000,80,0,1500
    2500,110,0,1500
  runs:
    - a | request time_s=0,0.5,1,1.5,2,2.5 width_s=0.5×6 throughput_per_s=200,240,0,0,160,220 failed_per_s=0,0,6,6,0,0 p95_ms=1.5,1.5,NaN,NaN,1.5,1.5

- name: requests that all failed are no throughput
  table: |
    t,requests,errors
    0,100,0
    1,120,0
    2,90,90
    3,90,90
    4,80,0
    5,110,0
  answers: [ attempted=requests ]
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110 failed_per_s=0,0,90,90,0,0

- name: a missing row or cell is neither a zero nor part of its neighbour
  table: |
    t,count
    0,9
    1,8
    2,
    3,9
    7,6
    8,9
  runs:
    - a | request time_s=0,1,3,7,8 width_s=1×5 throughput_per_s=9,8,9,6,9

- name: values that keep rising may be running totals, and a reset is no outage
  table: |
    t,requests
    0,5000
    1,5100
    2,5100
    3,5180
    4,5300
  refusal: requests may have rates, counts or running totals

- name: values that keep rising may be running totals, and a reset is no outage
  table: |
    t,requests
    0,5000
    1,5100
    2,5100
    3,5180
    4,5300
    5,0
    6,70
  options: { columns: "time=t,cumulative=requests" }
  runs:
    - a | request time_s=0,1,2,3,5 width_s=1×5 throughput_per_s=100,0,80,120,70

- name: a running total covers the time of missing rows
  table: |
    t,cumulative_ops
    1,100
    2,200
    3,300
    23,300
    24,400
    25,500
    26,600
  runs:
    - a | request time_s=0,1,2,3,23,24,25 width_s=1,1,1,20,1,1,1 throughput_per_s=100,100,100,0,100,100,100

- name: a running total covers the time of empty cells
  table: |
    t,cumulative_ops
    1,100
    2,200
    3,300
    4,
    5,
    6,
    7,
    8,
    9,
    10,
    11,
    12,
    13,
    14,
    15,
    16,
    17,
    18,
    19,
    20,
    21,
    22,
    23,300
    24,400
    25,500
    26,600
  runs:
    - a | request time_s=0,1,2,3,23,24,25 width_s=1,1,1,20,1,1,1 throughput_per_s=100,100,100,0,100,100,100

- name: ops may be rates or counts, unless the step is a second
  table: |
    t,ops
    0,100
    0.5,120
    1,0
    1.5,0
    2,80
    2.5,110
  refusal: ops may have rates, counts or running totals

- name: ops may be rates or counts, unless the step is a second
  table: |
    t,ops
    0,100
    0.5,120
    1,0
    1.5,0
    2,80
    2.5,110
  options: { columns: "time=t,count=ops" }
  runs:
    - a | request time_s=0,0.5,1,1.5,2,2.5 width_s=0.5×6 throughput_per_s=200,240,0,0,160,220

- name: a series with no header needs a query
  table: |
    0 100
    1 120
    2 0
    3 0
    4 80
    5 110
  refusal: has no header (--columns takes numbers from 1, as in time=1,throughput=2)

- name: a series with no header needs a query
  table: |
    0 100
    1 120
    2 0
    3 0
    4 80
    5 110
  options: { query: "select column0 as time_s, column1 as throughput_per_s from data" }
  runs:
    - query | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series with aligned columns needs a query
  table: |2
      0    100
      1    120
      2    0
      3    0
      4    80
      5    110
  refusal: has no header (--columns takes numbers from 1, as in time=1,throughput=2)

- name: a series with aligned columns needs a query
  table: |2
      0    100
      1    120
      2    0
      3    0
      4    80
      5    110
  options: { query: "select col1 as time_s, col2 as throughput_per_s from data" }
  runs:
    - query | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series with no unit needs a query
  table: |
    time,tps
    0,100
    1000,120
    2000,0
    3000,0
    4000,80
    5000,110
  refusal: the unit of time, which rises in steps of 1000, is not known

- name: a series with no unit needs a query
  table: |
    time,tps
    0,100
    1000,120
    2000,0
    3000,0
    4000,80
    5000,110
  options: { query: "select time / 1000 as time_s, tps as throughput_per_s from data" }
  runs:
    - query | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series with counts and no unit needs a query
  table: |
    time,commits
    0,100
    1000,120
    2000,0
    3000,0
    4000,80
    5000,110
  refusal: the unit of time, which rises in steps of 1000, is not known

- name: a series with counts and no unit needs a query
  table: |
    time,commits
    0,100
    1000,120
    2000,0
    3000,0
    4000,80
    5000,110
  options: { query: "select time / 1000 as time_s, commits as throughput_per_s from data" }
  runs:
    - query | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series with one unknown heading needs a query
  table: |
    time,etcd
    0,100
    1,120
    2,0
    3,0
    4,80
    5,110
  refusal: has no known headings of runs, a time series or requests

- name: a series with one unknown heading needs a query
  table: |
    time,etcd
    0,100
    1,120
    2,0
    3,0
    4,80
    5,110
  options: { query: "select time as time_s, etcd as throughput_per_s from data" }
  runs:
    - query | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: no column is taken for the throughput if several are equally likely
  table: |
    time,etcd,tikv
    0,100,200
    1,120,240
    2,0,0
    3,0,0
    4,80,160
    5,110,220
  refusal: has no known headings of runs, a time series or requests

- name: no column is taken for the throughput if several are equally likely
  table: |
    time,etcd,tikv
    0,100,200
    1,120,240
    2,0,0
    3,0,0
    4,80,160
    5,110,220
  options: { columns: "time=time,throughput=etcd+tikv" }
  runs:
    - etcd settings={"series":"etcd"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110
    - tikv settings={"series":"tikv"} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=200,240,0,0,160,220

- name: failures may be part of the throughput with one row with equally many of each
  table: |
    t,requests,errors
    0,505,495
    1,505,495
    2,500,500
    3,505,495
    4,505,495
    5,505,495
  refusal: requests may or may not include errors

- name: failures may be part of the throughput with a fault that fails every write
  table: |
    t,ops_per_sec,errors
    0,1000,0
    1,1000,0
    2,1000,0
    3,500,500
    4,500,500
    5,500,500
  refusal: "ops_per_sec: it keeps equalling errors"

- name: failures may be part of the throughput with a count of all requests
  table: |
    t,requests,errors
    0,1000,0
    1,1000,0
    2,1000,0
    3,1000,400
    4,1000,400
    5,1000,400
  refusal: requests may or may not include errors

- name: a wrong cell is reported with its place
  table: |
    t,tps
    0,9
    1,8
    2,9x
    3,7
  refusal: 'line 4, column tps: expected a number, received "9x"'

- name: latencies over time are no trials
  table: |
    t,p99_ms
    0,4.0
    1,4.1
    2,4.2
    3,4.3
    4,4.4
    5,4.5
  refusal: looks like a time series, but no heading names a rate or a count of requests

- name: a table of runs with a swept duration is no series
  table: |
    duration_s,tps
    10,900
    20,901
    30,902
    40,903
    50,904
    60,905
  runs:
    - line-2 | request seconds=10 throughput_per_s=900
    - line-3 | request seconds=20 throughput_per_s=901
    - line-4 | request seconds=30 throughput_per_s=902
    - line-5 | request seconds=40 throughput_per_s=903
    - line-6 | request seconds=50 throughput_per_s=904
    - line-7 | request seconds=60 throughput_per_s=905

- name: a table of runs with swept seconds is no series
  table: |
    seconds,tps
    30,900
    60,901
    90,902
    120,903
    150,904
    180,905
  answers: [ seconds=seconds ]
  runs:
    - line-2 | request seconds=30 throughput_per_s=900
    - line-3 | request seconds=60 throughput_per_s=901
    - line-4 | request seconds=90 throughput_per_s=902
    - line-5 | request seconds=120 throughput_per_s=903
    - line-6 | request seconds=150 throughput_per_s=904
    - line-7 | request seconds=180 throughput_per_s=905

- name: a table of runs with a swept interval is no series
  table: |
    interval_ms,tps
    0,900
    100,901
    200,902
    300,903
    400,904
    500,905
  answers: [ parameters=interval_ms ]
  runs:
    - line-2 settings={"interval_ms":0} | request throughput_per_s=900
    - line-3 settings={"interval_ms":100} | request throughput_per_s=901
    - line-4 settings={"interval_ms":200} | request throughput_per_s=902
    - line-5 settings={"interval_ms":300} | request throughput_per_s=903
    - line-6 settings={"interval_ms":400} | request throughput_per_s=904
    - line-7 settings={"interval_ms":500} | request throughput_per_s=905

- name: a table of runs with a timestamp and a load is no series
  table: |
    timestamp,threads,tps
    1760000000,1,900
    1760000005,2,901
    1760000010,4,902
    1760000015,8,903
    1760000020,16,904
    1760000025,32,905
  answers: [ ignore=timestamp ]
  runs:
    - line-2 workers=1 | request throughput_per_s=900
    - line-3 workers=2 | request throughput_per_s=901
    - line-4 workers=4 | request throughput_per_s=902
    - line-5 workers=8 | request throughput_per_s=903
    - line-6 workers=16 | request throughput_per_s=904
    - line-7 workers=32 | request throughput_per_s=905

- name: a table of runs with a timestamp and a trial is no series
  table: |
    unix_ts,trial,tps
    1760000000,1,900
    1760000005,2,901
    1760000010,3,902
    1760000015,4,903
    1760000020,5,904
    1760000025,6,905
  runs:
    - line-2 | request throughput_per_s=900
    - line-3 | request throughput_per_s=901
    - line-4 | request throughput_per_s=902
    - line-5 | request throughput_per_s=903
    - line-6 | request throughput_per_s=904
    - line-7 | request throughput_per_s=905

- name: a table of runs with a clock and a trial is no series
  table: |
    timestamp,trial,tps
    1760000000,1,900
    1760000005,2,901
    1760000010,3,902
    1760000015,4,903
    1760000020,5,904
    1760000025,6,905
  runs:
    - line-2 | request throughput_per_s=900
    - line-3 | request throughput_per_s=901
    - line-4 | request throughput_per_s=902
    - line-5 | request throughput_per_s=903
    - line-6 | request throughput_per_s=904
    - line-7 | request throughput_per_s=905

- name: a table of runs with a timestamp and a size is no series
  table: |
    unix_ts,bytes,tps
    1760000000,1,900
    1760000005,2,901
    1760000010,4,902
    1760000015,8,903
    1760000020,16,904
    1760000025,32,905
  answers: [ ignore=unix_ts, parameters=bytes ]
  runs:
    - line-2 settings={"bytes":1} | request throughput_per_s=900
    - line-3 settings={"bytes":2} | request throughput_per_s=901
    - line-4 settings={"bytes":4} | request throughput_per_s=902
    - line-5 settings={"bytes":8} | request throughput_per_s=903
    - line-6 settings={"bytes":16} | request throughput_per_s=904
    - line-7 settings={"bytes":32} | request throughput_per_s=905

- name: a table of runs with a swept amount of work is no series
  table: |
    records,elapsed_s,tps
    2160,2.4,900
    4320,4.8,901
    6480,7.199999999999999,902
    8640,9.6,903
    10800,12,904
    12960,14.399999999999999,905
  answers: [ seconds=elapsed_s, parameters=none ]
  runs:
    - line-2 | request seconds=2.4 throughput_per_s=900
    - line-3 | request seconds=4.8 throughput_per_s=901
    - line-4 | request seconds=7.2 throughput_per_s=902
    - line-5 | request seconds=9.6 throughput_per_s=903
    - line-6 | request seconds=12 throughput_per_s=904
    - line-7 | request seconds=14.4 throughput_per_s=905

- name: a table of runs with only a timestamp is no series
  table: |
    unix_ts,tps
    1760000000,900
    1760000063,901
    1760000126,902
    1760000189,903
    1760000252,904
    1760000315,905
  answers: [ ignore=unix_ts ]
  runs:
    - line-2 | request throughput_per_s=900
    - line-3 | request throughput_per_s=901
    - line-4 | request throughput_per_s=902
    - line-5 | request throughput_per_s=903
    - line-6 | request throughput_per_s=904
    - line-7 | request throughput_per_s=905

- name: timestamped runs a minute apart are runs, unless they are declared a series
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000060,8,907,2.1
    1760000120,8,914,2.2
    1760000180,8,921,2.3
    1760000240,8,928,2.4
    1760000300,8,935,2.5
    1760000360,8,905,2.6
    1760000420,8,912,2.7
    1760000480,8,919,2.8
    1760000540,8,926,2.9
    1760000600,8,933,2.10
    1760000660,8,903,2.11
    1760000720,8,910,2.12
    1760000780,8,917,2.13
    1760000840,8,924,2.14
    1760000900,8,931,2.15
    1760000960,8,901,2.16
    1760001020,8,908,2.17
    1760001080,8,915,2.18
    1760001140,8,922,2.19
    1760001200,8,929,2.20
    1760001260,8,936,2.21
    1760001320,8,906,2.22
    1760001380,8,913,2.23
    1760001440,8,920,2.24
    1760001500,8,927,2.25
    1760001560,8,934,2.26
    1760001620,8,904,2.27
    1760001680,8,911,2.28
    1760001740,8,918,2.29
    1760001800,8,925,2.30
    1760001860,8,932,2.31
    1760001920,8,902,2.32
    1760001980,8,909,2.33
    1760002040,8,916,2.34
    1760002100,8,923,2.35
  answers: [ ignore=timestamp ]
  runs:
    - line-10 workers=8 | request throughput_per_s=919 mean_ms=2.8
    - line-11 workers=8 | request throughput_per_s=926 mean_ms=2.9
    - line-12 workers=8 | request throughput_per_s=933 mean_ms=2.1
    - line-13 workers=8 | request throughput_per_s=903 mean_ms=2.11
    - line-14 workers=8 | request throughput_per_s=910 mean_ms=2.12
    - line-15 workers=8 | request throughput_per_s=917 mean_ms=2.13
    - line-16 workers=8 | request throughput_per_s=924 mean_ms=2.14
    - line-17 workers=8 | request throughput_per_s=931 mean_ms=2.15
    - line-18 workers=8 | request throughput_per_s=901 mean_ms=2.16
    - line-19 workers=8 | request throughput_per_s=908 mean_ms=2.17
    - line-2 workers=8 | request throughput_per_s=900 mean_ms=2
    - line-20 workers=8 | request throughput_per_s=915 mean_ms=2.18
    - line-21 workers=8 | request throughput_per_s=922 mean_ms=2.19
    - line-22 workers=8 | request throughput_per_s=929 mean_ms=2.2
    - line-23 workers=8 | request throughput_per_s=936 mean_ms=2.21
    - line-24 workers=8 | request throughput_per_s=906 mean_ms=2.22
    - line-25 workers=8 | request throughput_per_s=913 mean_ms=2.23
    - line-26 workers=8 | request throughput_per_s=920 mean_ms=2.24
    - line-27 workers=8 | request throughput_per_s=927 mean_ms=2.25
    - line-28 workers=8 | request throughput_per_s=934 mean_ms=2.26
    - line-29 workers=8 | request throughput_per_s=904 mean_ms=2.27
    - line-3 workers=8 | request throughput_per_s=907 mean_ms=2.1
    - line-30 workers=8 | request throughput_per_s=911 mean_ms=2.28
    - line-31 workers=8 | request throughput_per_s=918 mean_ms=2.29
    - line-32 workers=8 | request throughput_per_s=925 mean_ms=2.3
    - line-33 workers=8 | request throughput_per_s=932 mean_ms=2.31
    - line-34 workers=8 | request throughput_per_s=902 mean_ms=2.32
    - line-35 workers=8 | request throughput_per_s=909 mean_ms=2.33
    - line-36 workers=8 | request throughput_per_s=916 mean_ms=2.34
    - line-37 workers=8 | request throughput_per_s=923 mean_ms=2.35
    - line-4 workers=8 | request throughput_per_s=914 mean_ms=2.2
    - line-5 workers=8 | request throughput_per_s=921 mean_ms=2.3
    - line-6 workers=8 | request throughput_per_s=928 mean_ms=2.4
    - line-7 workers=8 | request throughput_per_s=935 mean_ms=2.5
    - line-8 workers=8 | request throughput_per_s=905 mean_ms=2.6
    - line-9 workers=8 | request throughput_per_s=912 mean_ms=2.7

- name: timestamped runs a minute apart are runs, unless they are declared a series
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000060,8,907,2.1
    1760000120,8,914,2.2
    1760000180,8,921,2.3
    1760000240,8,928,2.4
    1760000300,8,935,2.5
    1760000360,8,905,2.6
    1760000420,8,912,2.7
    1760000480,8,919,2.8
    1760000540,8,926,2.9
    1760000600,8,933,2.10
    1760000660,8,903,2.11
    1760000720,8,910,2.12
    1760000780,8,917,2.13
    1760000840,8,924,2.14
    1760000900,8,931,2.15
    1760000960,8,901,2.16
    1760001020,8,908,2.17
    1760001080,8,915,2.18
    1760001140,8,922,2.19
    1760001200,8,929,2.20
    1760001260,8,936,2.21
    1760001320,8,906,2.22
    1760001380,8,913,2.23
    1760001440,8,920,2.24
    1760001500,8,927,2.25
    1760001560,8,934,2.26
    1760001620,8,904,2.27
    1760001680,8,911,2.28
    1760001740,8,918,2.29
    1760001800,8,925,2.30
    1760001860,8,932,2.31
    1760001920,8,902,2.32
    1760001980,8,909,2.33
    1760002040,8,916,2.34
    1760002100,8,923,2.35
  options: { columns: time=timestamp }
  runs:
    - a workers=8 | request time_s=0,60,120,180,240,300,360,420,480,540,600,660,720,780,840,900,960,1020,1080,1140,1200,1260,1320,1380,1440,1500,1560,1620,1680,1740,1800,1860,1920,1980,2040,2100 width_s=60×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: timestamped runs of one workload are runs, unless they are declared a series
  table: |
    timestamp,workload,tps,avg_ms
    1760000000,a,900,2.0
    1760000015,a,907,2.1
    1760000030,a,914,2.2
    1760000045,a,921,2.3
    1760000060,a,928,2.4
    1760000075,a,935,2.5
    1760000090,a,905,2.6
    1760000105,a,912,2.7
    1760000120,a,919,2.8
    1760000135,a,926,2.9
    1760000150,a,933,2.10
    1760000165,a,903,2.11
    1760000180,a,910,2.12
    1760000195,a,917,2.13
    1760000210,a,924,2.14
    1760000225,a,931,2.15
    1760000240,a,901,2.16
    1760000255,a,908,2.17
    1760000270,a,915,2.18
    1760000285,a,922,2.19
    1760000300,a,929,2.20
    1760000315,a,936,2.21
    1760000330,a,906,2.22
    1760000345,a,913,2.23
    1760000360,a,920,2.24
    1760000375,a,927,2.25
    1760000390,a,934,2.26
    1760000405,a,904,2.27
    1760000420,a,911,2.28
    1760000435,a,918,2.29
    1760000450,a,925,2.30
    1760000465,a,932,2.31
    1760000480,a,902,2.32
    1760000495,a,909,2.33
    1760000510,a,916,2.34
    1760000525,a,923,2.35
  answers: [ ignore=timestamp ]
  runs:
    - line-10 | request throughput_per_s=919 mean_ms=2.8
    - line-11 | request throughput_per_s=926 mean_ms=2.9
    - line-12 | request throughput_per_s=933 mean_ms=2.1
    - line-13 | request throughput_per_s=903 mean_ms=2.11
    - line-14 | request throughput_per_s=910 mean_ms=2.12
    - line-15 | request throughput_per_s=917 mean_ms=2.13
    - line-16 | request throughput_per_s=924 mean_ms=2.14
    - line-17 | request throughput_per_s=931 mean_ms=2.15
    - line-18 | request throughput_per_s=901 mean_ms=2.16
    - line-19 | request throughput_per_s=908 mean_ms=2.17
    - line-2 | request throughput_per_s=900 mean_ms=2
    - line-20 | request throughput_per_s=915 mean_ms=2.18
    - line-21 | request throughput_per_s=922 mean_ms=2.19
    - line-22 | request throughput_per_s=929 mean_ms=2.2
    - line-23 | request throughput_per_s=936 mean_ms=2.21
    - line-24 | request throughput_per_s=906 mean_ms=2.22
    - line-25 | request throughput_per_s=913 mean_ms=2.23
    - line-26 | request throughput_per_s=920 mean_ms=2.24
    - line-27 | request throughput_per_s=927 mean_ms=2.25
    - line-28 | request throughput_per_s=934 mean_ms=2.26
    - line-29 | request throughput_per_s=904 mean_ms=2.27
    - line-3 | request throughput_per_s=907 mean_ms=2.1
    - line-30 | request throughput_per_s=911 mean_ms=2.28
    - line-31 | request throughput_per_s=918 mean_ms=2.29
    - line-32 | request throughput_per_s=925 mean_ms=2.3
    - line-33 | request throughput_per_s=932 mean_ms=2.31
    - line-34 | request throughput_per_s=902 mean_ms=2.32
    - line-35 | request throughput_per_s=909 mean_ms=2.33
    - line-36 | request throughput_per_s=916 mean_ms=2.34
    - line-37 | request throughput_per_s=923 mean_ms=2.35
    - line-4 | request throughput_per_s=914 mean_ms=2.2
    - line-5 | request throughput_per_s=921 mean_ms=2.3
    - line-6 | request throughput_per_s=928 mean_ms=2.4
    - line-7 | request throughput_per_s=935 mean_ms=2.5
    - line-8 | request throughput_per_s=905 mean_ms=2.6
    - line-9 | request throughput_per_s=912 mean_ms=2.7

- name: timestamped runs of one workload are runs, unless they are declared a series
  table: |
    timestamp,workload,tps,avg_ms
    1760000000,a,900,2.0
    1760000015,a,907,2.1
    1760000030,a,914,2.2
    1760000045,a,921,2.3
    1760000060,a,928,2.4
    1760000075,a,935,2.5
    1760000090,a,905,2.6
    1760000105,a,912,2.7
    1760000120,a,919,2.8
    1760000135,a,926,2.9
    1760000150,a,933,2.10
    1760000165,a,903,2.11
    1760000180,a,910,2.12
    1760000195,a,917,2.13
    1760000210,a,924,2.14
    1760000225,a,931,2.15
    1760000240,a,901,2.16
    1760000255,a,908,2.17
    1760000270,a,915,2.18
    1760000285,a,922,2.19
    1760000300,a,929,2.20
    1760000315,a,936,2.21
    1760000330,a,906,2.22
    1760000345,a,913,2.23
    1760000360,a,920,2.24
    1760000375,a,927,2.25
    1760000390,a,934,2.26
    1760000405,a,904,2.27
    1760000420,a,911,2.28
    1760000435,a,918,2.29
    1760000450,a,925,2.30
    1760000465,a,932,2.31
    1760000480,a,902,2.32
    1760000495,a,909,2.33
    1760000510,a,916,2.34
    1760000525,a,923,2.35
  options: { columns: time=timestamp }
  runs:
    - a | request time_s=0,15,30,45,60,75,90,105,120,135,150,165,180,195,210,225,240,255,270,285,300,315,330,345,360,375,390,405,420,435,450,465,480,495,510,525 width_s=15×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: timestamped runs of two systems in turn are runs, unless they are declared a series
  table: |
    timestamp,system,tps,avg_ms
    1760000000,a,900,2.0
    1760000030,b,907,2.1
    1760000060,a,914,2.2
    1760000090,b,921,2.3
    1760000120,a,928,2.4
    1760000150,b,935,2.5
    1760000180,a,905,2.6
    1760000210,b,912,2.7
    1760000240,a,919,2.8
    1760000270,b,926,2.9
    1760000300,a,933,2.10
    1760000330,b,903,2.11
    1760000360,a,910,2.12
    1760000390,b,917,2.13
    1760000420,a,924,2.14
    1760000450,b,931,2.15
    1760000480,a,901,2.16
    1760000510,b,908,2.17
    1760000540,a,915,2.18
    1760000570,b,922,2.19
    1760000600,a,929,2.20
    1760000630,b,936,2.21
    1760000660,a,906,2.22
    1760000690,b,913,2.23
    1760000720,a,920,2.24
    1760000750,b,927,2.25
    1760000780,a,934,2.26
    1760000810,b,904,2.27
    1760000840,a,911,2.28
    1760000870,b,918,2.29
    1760000900,a,925,2.30
    1760000930,b,932,2.31
    1760000960,a,902,2.32
    1760000990,b,909,2.33
    1760001020,a,916,2.34
    1760001050,b,923,2.35
  answers: [ ignore=timestamp ]
  runs:
    - line-10 database=a | request throughput_per_s=919 mean_ms=2.8
    - line-11 database=b | request throughput_per_s=926 mean_ms=2.9
    - line-12 database=a | request throughput_per_s=933 mean_ms=2.1
    - line-13 database=b | request throughput_per_s=903 mean_ms=2.11
    - line-14 database=a | request throughput_per_s=910 mean_ms=2.12
    - line-15 database=b | request throughput_per_s=917 mean_ms=2.13
    - line-16 database=a | request throughput_per_s=924 mean_ms=2.14
    - line-17 database=b | request throughput_per_s=931 mean_ms=2.15
    - line-18 database=a | request throughput_per_s=901 mean_ms=2.16
    - line-19 database=b | request throughput_per_s=908 mean_ms=2.17
    - line-2 database=a | request throughput_per_s=900 mean_ms=2
    - line-20 database=a | request throughput_per_s=915 mean_ms=2.18
    - line-21 database=b | request throughput_per_s=922 mean_ms=2.19
    - line-22 database=a | request throughput_per_s=929 mean_ms=2.2
    - line-23 database=b | request throughput_per_s=936 mean_ms=2.21
    - line-24 database=a | request throughput_per_s=906 mean_ms=2.22
    - line-25 database=b | request throughput_per_s=913 mean_ms=2.23
    - line-26 database=a | request throughput_per_s=920 mean_ms=2.24
    - line-27 database=b | request throughput_per_s=927 mean_ms=2.25
    - line-28 database=a | request throughput_per_s=934 mean_ms=2.26
    - line-29 database=b | request throughput_per_s=904 mean_ms=2.27
    - line-3 database=b | request throughput_per_s=907 mean_ms=2.1
    - line-30 database=a | request throughput_per_s=911 mean_ms=2.28
    - line-31 database=b | request throughput_per_s=918 mean_ms=2.29
    - line-32 database=a | request throughput_per_s=925 mean_ms=2.3
    - line-33 database=b | request throughput_per_s=932 mean_ms=2.31
    - line-34 database=a | request throughput_per_s=902 mean_ms=2.32
    - line-35 database=b | request throughput_per_s=909 mean_ms=2.33
    - line-36 database=a | request throughput_per_s=916 mean_ms=2.34
    - line-37 database=b | request throughput_per_s=923 mean_ms=2.35
    - line-4 database=a | request throughput_per_s=914 mean_ms=2.2
    - line-5 database=b | request throughput_per_s=921 mean_ms=2.3
    - line-6 database=a | request throughput_per_s=928 mean_ms=2.4
    - line-7 database=b | request throughput_per_s=935 mean_ms=2.5
    - line-8 database=a | request throughput_per_s=905 mean_ms=2.6
    - line-9 database=b | request throughput_per_s=912 mean_ms=2.7

- name: timestamped runs of two systems in turn are runs, unless they are declared a series
  table: |
    timestamp,system,tps,avg_ms
    1760000000,a,900,2.0
    1760000030,b,907,2.1
    1760000060,a,914,2.2
    1760000090,b,921,2.3
    1760000120,a,928,2.4
    1760000150,b,935,2.5
    1760000180,a,905,2.6
    1760000210,b,912,2.7
    1760000240,a,919,2.8
    1760000270,b,926,2.9
    1760000300,a,933,2.10
    1760000330,b,903,2.11
    1760000360,a,910,2.12
    1760000390,b,917,2.13
    1760000420,a,924,2.14
    1760000450,b,931,2.15
    1760000480,a,901,2.16
    1760000510,b,908,2.17
    1760000540,a,915,2.18
    1760000570,b,922,2.19
    1760000600,a,929,2.20
    1760000630,b,936,2.21
    1760000660,a,906,2.22
    1760000690,b,913,2.23
    1760000720,a,920,2.24
    1760000750,b,927,2.25
    1760000780,a,934,2.26
    1760000810,b,904,2.27
    1760000840,a,911,2.28
    1760000870,b,918,2.29
    1760000900,a,925,2.30
    1760000930,b,932,2.31
    1760000960,a,902,2.32
    1760000990,b,909,2.33
    1760001020,a,916,2.34
    1760001050,b,923,2.35
  options: { columns: time=timestamp }
  runs:
    - a database=a | request time_s=0,60,120,180,240,300,360,420,480,540,600,660,720,780,840,900,960,1020 width_s=60×18 throughput_per_s=900,914,928,905,919,933,910,924,901,915,929,906,920,934,911,925,902,916 mean_ms=2,2.2,2.4,2.6,2.8,2.1,2.12,2.14,2.16,2.18,2.2,2.22,2.24,2.26,2.28,2.3,2.32,2.34
    - b database=b | request time_s=0,60,120,180,240,300,360,420,480,540,600,660,720,780,840,900,960,1020 width_s=60×18 throughput_per_s=907,921,935,912,926,903,917,931,908,922,936,913,927,904,918,932,909,923 mean_ms=2.1,2.3,2.5,2.7,2.9,2.11,2.13,2.15,2.17,2.19,2.21,2.23,2.25,2.27,2.29,2.31,2.33,2.35

- name: timestamped runs with a fault in turn are runs, unless they are declared a series
  table: |
    timestamp,fault,tps,avg_ms
    1760000000,none,900,2.0
    1760000005,slow,907,2.1
    1760000010,none,914,2.2
    1760000015,slow,921,2.3
    1760000020,none,928,2.4
    1760000025,slow,935,2.5
    1760000030,none,905,2.6
    1760000035,slow,912,2.7
    1760000040,none,919,2.8
    1760000045,slow,926,2.9
    1760000050,none,933,2.10
    1760000055,slow,903,2.11
    1760000060,none,910,2.12
    1760000065,slow,917,2.13
    1760000070,none,924,2.14
    1760000075,slow,931,2.15
    1760000080,none,901,2.16
    1760000085,slow,908,2.17
    1760000090,none,915,2.18
    1760000095,slow,922,2.19
    1760000100,none,929,2.20
    1760000105,slow,936,2.21
    1760000110,none,906,2.22
    1760000115,slow,913,2.23
    1760000120,none,920,2.24
    1760000125,slow,927,2.25
    1760000130,none,934,2.26
    1760000135,slow,904,2.27
    1760000140,none,911,2.28
    1760000145,slow,918,2.29
    1760000150,none,925,2.30
    1760000155,slow,932,2.31
    1760000160,none,902,2.32
    1760000165,slow,909,2.33
    1760000170,none,916,2.34
    1760000175,slow,923,2.35
  answers: [ ignore=timestamp ]
  runs:
    - line-10 | request throughput_per_s=919 mean_ms=2.8
    - line-11 scenario=slow fault=slow | request throughput_per_s=926 mean_ms=2.9
    - line-12 | request throughput_per_s=933 mean_ms=2.1
    - line-13 scenario=slow fault=slow | request throughput_per_s=903 mean_ms=2.11
    - line-14 | request throughput_per_s=910 mean_ms=2.12
    - line-15 scenario=slow fault=slow | request throughput_per_s=917 mean_ms=2.13
    - line-16 | request throughput_per_s=924 mean_ms=2.14
    - line-17 scenario=slow fault=slow | request throughput_per_s=931 mean_ms=2.15
    - line-18 | request throughput_per_s=901 mean_ms=2.16
    - line-19 scenario=slow fault=slow | request throughput_per_s=908 mean_ms=2.17
    - line-2 | request throughput_per_s=900 mean_ms=2
    - line-20 | request throughput_per_s=915 mean_ms=2.18
    - line-21 scenario=slow fault=slow | request throughput_per_s=922 mean_ms=2.19
    - line-22 | request throughput_per_s=929 mean_ms=2.2
    - line-23 scenario=slow fault=slow | request throughput_per_s=936 mean_ms=2.21
    - line-24 | request throughput_per_s=906 mean_ms=2.22
    - line-25 scenario=slow fault=slow | request throughput_per_s=913 mean_ms=2.23
    - line-26 | request throughput_per_s=920 mean_ms=2.24
    - line-27 scenario=slow fault=slow | request throughput_per_s=927 mean_ms=2.25
    - line-28 | request throughput_per_s=934 mean_ms=2.26
    - line-29 scenario=slow fault=slow | request throughput_per_s=904 mean_ms=2.27
    - line-3 scenario=slow fault=slow | request throughput_per_s=907 mean_ms=2.1
    - line-30 | request throughput_per_s=911 mean_ms=2.28
    - line-31 scenario=slow fault=slow | request throughput_per_s=918 mean_ms=2.29
    - line-32 | request throughput_per_s=925 mean_ms=2.3
    - line-33 scenario=slow fault=slow | request throughput_per_s=932 mean_ms=2.31
    - line-34 | request throughput_per_s=902 mean_ms=2.32
    - line-35 scenario=slow fault=slow | request throughput_per_s=909 mean_ms=2.33
    - line-36 | request throughput_per_s=916 mean_ms=2.34
    - line-37 scenario=slow fault=slow | request throughput_per_s=923 mean_ms=2.35
    - line-4 | request throughput_per_s=914 mean_ms=2.2
    - line-5 scenario=slow fault=slow | request throughput_per_s=921 mean_ms=2.3
    - line-6 | request throughput_per_s=928 mean_ms=2.4
    - line-7 scenario=slow fault=slow | request throughput_per_s=935 mean_ms=2.5
    - line-8 | request throughput_per_s=905 mean_ms=2.6
    - line-9 scenario=slow fault=slow | request throughput_per_s=912 mean_ms=2.7

- name: timestamped runs with a fault in turn are runs, unless they are declared a series
  table: |
    timestamp,fault,tps,avg_ms
    1760000000,none,900,2.0
    1760000005,slow,907,2.1
    1760000010,none,914,2.2
    1760000015,slow,921,2.3
    1760000020,none,928,2.4
    1760000025,slow,935,2.5
    1760000030,none,905,2.6
    1760000035,slow,912,2.7
    1760000040,none,919,2.8
    1760000045,slow,926,2.9
    1760000050,none,933,2.10
    1760000055,slow,903,2.11
    1760000060,none,910,2.12
    1760000065,slow,917,2.13
    1760000070,none,924,2.14
    1760000075,slow,931,2.15
    1760000080,none,901,2.16
    1760000085,slow,908,2.17
    1760000090,none,915,2.18
    1760000095,slow,922,2.19
    1760000100,none,929,2.20
    1760000105,slow,936,2.21
    1760000110,none,906,2.22
    1760000115,slow,913,2.23
    1760000120,none,920,2.24
    1760000125,slow,927,2.25
    1760000130,none,934,2.26
    1760000135,slow,904,2.27
    1760000140,none,911,2.28
    1760000145,slow,918,2.29
    1760000150,none,925,2.30
    1760000155,slow,932,2.31
    1760000160,none,902,2.32
    1760000165,slow,909,2.33
    1760000170,none,916,2.34
    1760000175,slow,923,2.35
  options: { columns: time=timestamp }
  runs:
    - none | request time_s=0,10,20,30,40,50,60,70,80,90,100,110,120,130,140,150,160,170 width_s=10×18 throughput_per_s=900,914,928,905,919,933,910,924,901,915,929,906,920,934,911,925,902,916 mean_ms=2,2.2,2.4,2.6,2.8,2.1,2.12,2.14,2.16,2.18,2.2,2.22,2.24,2.26,2.28,2.3,2.32,2.34
    - slow scenario=slow fault=slow | request time_s=0,10,20,30,40,50,60,70,80,90,100,110,120,130,140,150,160,170 width_s=10×18 throughput_per_s=907,921,935,912,926,903,917,931,908,922,936,913,927,904,918,932,909,923 mean_ms=2.1,2.3,2.5,2.7,2.9,2.11,2.13,2.15,2.17,2.19,2.21,2.23,2.25,2.27,2.29,2.31,2.33,2.35

- name: timestamped runs of a repeated sweep are runs, unless they are declared a series
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,1,900,2.0
    1760000005,2,907,2.1
    1760000010,4,914,2.2
    1760000015,8,921,2.3
    1760000020,1,928,2.4
    1760000025,2,935,2.5
    1760000030,4,905,2.6
    1760000035,8,912,2.7
    1760000040,1,919,2.8
    1760000045,2,926,2.9
    1760000050,4,933,2.10
    1760000055,8,903,2.11
    1760000060,1,910,2.12
    1760000065,2,917,2.13
    1760000070,4,924,2.14
    1760000075,8,931,2.15
    1760000080,1,901,2.16
    1760000085,2,908,2.17
    1760000090,4,915,2.18
    1760000095,8,922,2.19
    1760000100,1,929,2.20
    1760000105,2,936,2.21
    1760000110,4,906,2.22
    1760000115,8,913,2.23
    1760000120,1,920,2.24
    1760000125,2,927,2.25
    1760000130,4,934,2.26
    1760000135,8,904,2.27
    1760000140,1,911,2.28
    1760000145,2,918,2.29
    1760000150,4,925,2.30
    1760000155,8,932,2.31
    1760000160,1,902,2.32
    1760000165,2,909,2.33
    1760000170,4,916,2.34
    1760000175,8,923,2.35
  answers: [ ignore=timestamp ]
  runs:
    - line-10 workers=1 | request throughput_per_s=919 mean_ms=2.8
    - line-11 workers=2 | request throughput_per_s=926 mean_ms=2.9
    - line-12 workers=4 | request throughput_per_s=933 mean_ms=2.1
    - line-13 workers=8 | request throughput_per_s=903 mean_ms=2.11
    - line-14 workers=1 | request throughput_per_s=910 mean_ms=2.12
    - line-15 workers=2 | request throughput_per_s=917 mean_ms=2.13
    - line-16 workers=4 | request throughput_per_s=924 mean_ms=2.14
    - line-17 workers=8 | request throughput_per_s=931 mean_ms=2.15
    - line-18 workers=1 | request throughput_per_s=901 mean_ms=2.16
    - line-19 workers=2 | request throughput_per_s=908 mean_ms=2.17
    - line-2 workers=1 | request throughput_per_s=900 mean_ms=2
    - line-20 workers=4 | request throughput_per_s=915 mean_ms=2.18
    - line-21 workers=8 | request throughput_per_s=922 mean_ms=2.19
    - line-22 workers=1 | request throughput_per_s=929 mean_ms=2.2
    - line-23 workers=2 | request throughput_per_s=936 mean_ms=2.21
    - line-24 workers=4 | request throughput_per_s=906 mean_ms=2.22
    - line-25 workers=8 | request throughput_per_s=913 mean_ms=2.23
    - line-26 workers=1 | request throughput_per_s=920 mean_ms=2.24
    - line-27 workers=2 | request throughput_per_s=927 mean_ms=2.25
    - line-28 workers=4 | request throughput_per_s=934 mean_ms=2.26
    - line-29 workers=8 | request throughput_per_s=904 mean_ms=2.27
    - line-3 workers=2 | request throughput_per_s=907 mean_ms=2.1
    - line-30 workers=1 | request throughput_per_s=911 mean_ms=2.28
    - line-31 workers=2 | request throughput_per_s=918 mean_ms=2.29
    - line-32 workers=4 | request throughput_per_s=925 mean_ms=2.3
    - line-33 workers=8 | request throughput_per_s=932 mean_ms=2.31
    - line-34 workers=1 | request throughput_per_s=902 mean_ms=2.32
    - line-35 workers=2 | request throughput_per_s=909 mean_ms=2.33
    - line-36 workers=4 | request throughput_per_s=916 mean_ms=2.34
    - line-37 workers=8 | request throughput_per_s=923 mean_ms=2.35
    - line-4 workers=4 | request throughput_per_s=914 mean_ms=2.2
    - line-5 workers=8 | request throughput_per_s=921 mean_ms=2.3
    - line-6 workers=1 | request throughput_per_s=928 mean_ms=2.4
    - line-7 workers=2 | request throughput_per_s=935 mean_ms=2.5
    - line-8 workers=4 | request throughput_per_s=905 mean_ms=2.6
    - line-9 workers=8 | request throughput_per_s=912 mean_ms=2.7

- name: timestamped runs of a repeated sweep are runs, unless they are declared a series
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,1,900,2.0
    1760000005,2,907,2.1
    1760000010,4,914,2.2
    1760000015,8,921,2.3
    1760000020,1,928,2.4
    1760000025,2,935,2.5
    1760000030,4,905,2.6
    1760000035,8,912,2.7
    1760000040,1,919,2.8
    1760000045,2,926,2.9
    1760000050,4,933,2.10
    1760000055,8,903,2.11
    1760000060,1,910,2.12
    1760000065,2,917,2.13
    1760000070,4,924,2.14
    1760000075,8,931,2.15
    1760000080,1,901,2.16
    1760000085,2,908,2.17
    1760000090,4,915,2.18
    1760000095,8,922,2.19
    1760000100,1,929,2.20
    1760000105,2,936,2.21
    1760000110,4,906,2.22
    1760000115,8,913,2.23
    1760000120,1,920,2.24
    1760000125,2,927,2.25
    1760000130,4,934,2.26
    1760000135,8,904,2.27
    1760000140,1,911,2.28
    1760000145,2,918,2.29
    1760000150,4,925,2.30
    1760000155,8,932,2.31
    1760000160,1,902,2.32
    1760000165,2,909,2.33
    1760000170,4,916,2.34
    1760000175,8,923,2.35
  options: { columns: time=timestamp }
  runs:
    - a | request time_s=0,5,10,15,20,25,30,35,40,45,50,55,60,65,70,75,80,85,90,95,100,105,110,115,120,125,130,135,140,145,150,155,160,165,170,175 width_s=5×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: timestamped runs that take 5 or 6 s are runs, unless they are declared a series
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000005,8,907,2.1
    1760000011,8,914,2.2
    1760000016,8,921,2.3
    1760000022,8,928,2.4
    1760000027,8,935,2.5
    1760000033,8,905,2.6
    1760000038,8,912,2.7
    1760000044,8,919,2.8
    1760000049,8,926,2.9
    1760000055,8,933,2.10
    1760000060,8,903,2.11
    1760000066,8,910,2.12
    1760000071,8,917,2.13
    1760000077,8,924,2.14
    1760000082,8,931,2.15
    1760000088,8,901,2.16
    1760000093,8,908,2.17
    1760000099,8,915,2.18
    1760000104,8,922,2.19
    1760000110,8,929,2.20
    1760000115,8,936,2.21
    1760000121,8,906,2.22
    1760000126,8,913,2.23
    1760000132,8,920,2.24
    1760000137,8,927,2.25
    1760000143,8,934,2.26
    1760000148,8,904,2.27
    1760000154,8,911,2.28
    1760000159,8,918,2.29
    1760000165,8,925,2.30
    1760000170,8,932,2.31
    1760000176,8,902,2.32
    1760000181,8,909,2.33
    1760000187,8,916,2.34
    1760000192,8,923,2.35
  answers: [ ignore=timestamp ]
  runs:
    - line-10 workers=8 | request throughput_per_s=919 mean_ms=2.8
    - line-11 workers=8 | request throughput_per_s=926 mean_ms=2.9
    - line-12 workers=8 | request throughput_per_s=933 mean_ms=2.1
    - line-13 workers=8 | request throughput_per_s=903 mean_ms=2.11
    - line-14 workers=8 | request throughput_per_s=910 mean_ms=2.12
    - line-15 workers=8 | request throughput_per_s=917 mean_ms=2.13
    - line-16 workers=8 | request throughput_per_s=924 mean_ms=2.14
    - line-17 workers=8 | request throughput_per_s=931 mean_ms=2.15
    - line-18 workers=8 | request throughput_per_s=901 mean_ms=2.16
    - line-19 workers=8 | request throughput_per_s=908 mean_ms=2.17
    - line-2 workers=8 | request throughput_per_s=900 mean_ms=2
    - line-20 workers=8 | request throughput_per_s=915 mean_ms=2.18
    - line-21 workers=8 | request throughput_per_s=922 mean_ms=2.19
    - line-22 workers=8 | request throughput_per_s=929 mean_ms=2.2
    - line-23 workers=8 | request throughput_per_s=936 mean_ms=2.21
    - line-24 workers=8 | request throughput_per_s=906 mean_ms=2.22
    - line-25 workers=8 | request throughput_per_s=913 mean_ms=2.23
    - line-26 workers=8 | request throughput_per_s=920 mean_ms=2.24
    - line-27 workers=8 | request throughput_per_s=927 mean_ms=2.25
    - line-28 workers=8 | request throughput_per_s=934 mean_ms=2.26
    - line-29 workers=8 | request throughput_per_s=904 mean_ms=2.27
    - line-3 workers=8 | request throughput_per_s=907 mean_ms=2.1
    - line-30 workers=8 | request throughput_per_s=911 mean_ms=2.28
    - line-31 workers=8 | request throughput_per_s=918 mean_ms=2.29
    - line-32 workers=8 | request throughput_per_s=925 mean_ms=2.3
    - line-33 workers=8 | request throughput_per_s=932 mean_ms=2.31
    - line-34 workers=8 | request throughput_per_s=902 mean_ms=2.32
    - line-35 workers=8 | request throughput_per_s=909 mean_ms=2.33
    - line-36 workers=8 | request throughput_per_s=916 mean_ms=2.34
    - line-37 workers=8 | request throughput_per_s=923 mean_ms=2.35
    - line-4 workers=8 | request throughput_per_s=914 mean_ms=2.2
    - line-5 workers=8 | request throughput_per_s=921 mean_ms=2.3
    - line-6 workers=8 | request throughput_per_s=928 mean_ms=2.4
    - line-7 workers=8 | request throughput_per_s=935 mean_ms=2.5
    - line-8 workers=8 | request throughput_per_s=905 mean_ms=2.6
    - line-9 workers=8 | request throughput_per_s=912 mean_ms=2.7

- name: timestamped runs that take 5 or 6 s are runs, unless they are declared a series
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000005,8,907,2.1
    1760000011,8,914,2.2
    1760000016,8,921,2.3
    1760000022,8,928,2.4
    1760000027,8,935,2.5
    1760000033,8,905,2.6
    1760000038,8,912,2.7
    1760000044,8,919,2.8
    1760000049,8,926,2.9
    1760000055,8,933,2.10
    1760000060,8,903,2.11
    1760000066,8,910,2.12
    1760000071,8,917,2.13
    1760000077,8,924,2.14
    1760000082,8,931,2.15
    1760000088,8,901,2.16
    1760000093,8,908,2.17
    1760000099,8,915,2.18
    1760000104,8,922,2.19
    1760000110,8,929,2.20
    1760000115,8,936,2.21
    1760000121,8,906,2.22
    1760000126,8,913,2.23
    1760000132,8,920,2.24
    1760000137,8,927,2.25
    1760000143,8,934,2.26
    1760000148,8,904,2.27
    1760000154,8,911,2.28
    1760000159,8,918,2.29
    1760000165,8,925,2.30
    1760000170,8,932,2.31
    1760000176,8,902,2.32
    1760000181,8,909,2.33
    1760000187,8,916,2.34
    1760000192,8,923,2.35
  options: { columns: time=timestamp }
  runs:
    - a workers=8 | request time_s=0,5,11,16,22,27,33,38,44,49,55,60,66,71,77,82,88,93,99,104,110,115,121,126,132,137,143,148,154,159,165,170,176,181,187,192 width_s=5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,6,5,5 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: timestamped runs with their start are runs, unless they are declared a series
  table: |
    started_at,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000010,8,907,2.1
    1760000020,8,914,2.2
    1760000030,8,921,2.3
    1760000040,8,928,2.4
    1760000050,8,935,2.5
    1760000060,8,905,2.6
    1760000070,8,912,2.7
    1760000080,8,919,2.8
    1760000090,8,926,2.9
    1760000100,8,933,2.10
    1760000110,8,903,2.11
    1760000120,8,910,2.12
    1760000130,8,917,2.13
    1760000140,8,924,2.14
    1760000150,8,931,2.15
    1760000160,8,901,2.16
    1760000170,8,908,2.17
    1760000180,8,915,2.18
    1760000190,8,922,2.19
    1760000200,8,929,2.20
    1760000210,8,936,2.21
    1760000220,8,906,2.22
    1760000230,8,913,2.23
    1760000240,8,920,2.24
    1760000250,8,927,2.25
    1760000260,8,934,2.26
    1760000270,8,904,2.27
    1760000280,8,911,2.28
    1760000290,8,918,2.29
    1760000300,8,925,2.30
    1760000310,8,932,2.31
    1760000320,8,902,2.32
    1760000330,8,909,2.33
    1760000340,8,916,2.34
    1760000350,8,923,2.35
  answers: [ ignore=started_at ]
  runs:
    - line-10 workers=8 | request throughput_per_s=919 mean_ms=2.8
    - line-11 workers=8 | request throughput_per_s=926 mean_ms=2.9
    - line-12 workers=8 | request throughput_per_s=933 mean_ms=2.1
    - line-13 workers=8 | request throughput_per_s=903 mean_ms=2.11
    - line-14 workers=8 | request throughput_per_s=910 mean_ms=2.12
    - line-15 workers=8 | request throughput_per_s=917 mean_ms=2.13
    - line-16 workers=8 | request throughput_per_s=924 mean_ms=2.14
    - line-17 workers=8 | request throughput_per_s=931 mean_ms=2.15
    - line-18 workers=8 | request throughput_per_s=901 mean_ms=2.16
    - line-19 workers=8 | request throughput_per_s=908 mean_ms=2.17
    - line-2 workers=8 | request throughput_per_s=900 mean_ms=2
    - line-20 workers=8 | request throughput_per_s=915 mean_ms=2.18
    - line-21 workers=8 | request throughput_per_s=922 mean_ms=2.19
    - line-22 workers=8 | request throughput_per_s=929 mean_ms=2.2
    - line-23 workers=8 | request throughput_per_s=936 mean_ms=2.21
    - line-24 workers=8 | request throughput_per_s=906 mean_ms=2.22
    - line-25 workers=8 | request throughput_per_s=913 mean_ms=2.23
    - line-26 workers=8 | request throughput_per_s=920 mean_ms=2.24
    - line-27 workers=8 | request throughput_per_s=927 mean_ms=2.25
    - line-28 workers=8 | request throughput_per_s=934 mean_ms=2.26
    - line-29 workers=8 | request throughput_per_s=904 mean_ms=2.27
    - line-3 workers=8 | request throughput_per_s=907 mean_ms=2.1
    - line-30 workers=8 | request throughput_per_s=911 mean_ms=2.28
    - line-31 workers=8 | request throughput_per_s=918 mean_ms=2.29
    - line-32 workers=8 | request throughput_per_s=925 mean_ms=2.3
    - line-33 workers=8 | request throughput_per_s=932 mean_ms=2.31
    - line-34 workers=8 | request throughput_per_s=902 mean_ms=2.32
    - line-35 workers=8 | request throughput_per_s=909 mean_ms=2.33
    - line-36 workers=8 | request throughput_per_s=916 mean_ms=2.34
    - line-37 workers=8 | request throughput_per_s=923 mean_ms=2.35
    - line-4 workers=8 | request throughput_per_s=914 mean_ms=2.2
    - line-5 workers=8 | request throughput_per_s=921 mean_ms=2.3
    - line-6 workers=8 | request throughput_per_s=928 mean_ms=2.4
    - line-7 workers=8 | request throughput_per_s=935 mean_ms=2.5
    - line-8 workers=8 | request throughput_per_s=905 mean_ms=2.6
    - line-9 workers=8 | request throughput_per_s=912 mean_ms=2.7

- name: timestamped runs with their start are runs, unless they are declared a series
  table: |
    started_at,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000010,8,907,2.1
    1760000020,8,914,2.2
    1760000030,8,921,2.3
    1760000040,8,928,2.4
    1760000050,8,935,2.5
    1760000060,8,905,2.6
    1760000070,8,912,2.7
    1760000080,8,919,2.8
    1760000090,8,926,2.9
    1760000100,8,933,2.10
    1760000110,8,903,2.11
    1760000120,8,910,2.12
    1760000130,8,917,2.13
    1760000140,8,924,2.14
    1760000150,8,931,2.15
    1760000160,8,901,2.16
    1760000170,8,908,2.17
    1760000180,8,915,2.18
    1760000190,8,922,2.19
    1760000200,8,929,2.20
    1760000210,8,936,2.21
    1760000220,8,906,2.22
    1760000230,8,913,2.23
    1760000240,8,920,2.24
    1760000250,8,927,2.25
    1760000260,8,934,2.26
    1760000270,8,904,2.27
    1760000280,8,911,2.28
    1760000290,8,918,2.29
    1760000300,8,925,2.30
    1760000310,8,932,2.31
    1760000320,8,902,2.32
    1760000330,8,909,2.33
    1760000340,8,916,2.34
    1760000350,8,923,2.35
  options: { columns: time=started_at }
  runs:
    - a workers=8 | request time_s=0,10,20,30,40,50,60,70,80,90,100,110,120,130,140,150,160,170,180,190,200,210,220,230,240,250,260,270,280,290,300,310,320,330,340,350 width_s=10×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: timestamped runs of a sweep on a relative clock are runs, unless they are declared a series
  table: |
    time_s,threads,tps,avg_ms
    0,8,900,2.0
    60,8,907,2.1
    120,8,914,2.2
    180,8,921,2.3
    240,8,928,2.4
    300,8,935,2.5
    360,8,905,2.6
    420,8,912,2.7
    480,8,919,2.8
    540,8,926,2.9
    600,8,933,2.10
    660,8,903,2.11
    720,8,910,2.12
    780,8,917,2.13
    840,8,924,2.14
    900,8,931,2.15
    960,8,901,2.16
    1020,8,908,2.17
    1080,16,915,2.18
    1140,16,922,2.19
    1200,16,929,2.20
    1260,16,936,2.21
    1320,16,906,2.22
    1380,16,913,2.23
    1440,16,920,2.24
    1500,16,927,2.25
    1560,16,934,2.26
    1620,16,904,2.27
    1680,16,911,2.28
    1740,16,918,2.29
    1800,16,925,2.30
    1860,16,932,2.31
    1920,16,902,2.32
    1980,16,909,2.33
    2040,16,916,2.34
    2100,16,923,2.35
  answers: [ ignore=time_s ]
  runs:
    - line-10 workers=8 | request throughput_per_s=919 mean_ms=2.8
    - line-11 workers=8 | request throughput_per_s=926 mean_ms=2.9
    - line-12 workers=8 | request throughput_per_s=933 mean_ms=2.1
    - line-13 workers=8 | request throughput_per_s=903 mean_ms=2.11
    - line-14 workers=8 | request throughput_per_s=910 mean_ms=2.12
    - line-15 workers=8 | request throughput_per_s=917 mean_ms=2.13
    - line-16 workers=8 | request throughput_per_s=924 mean_ms=2.14
    - line-17 workers=8 | request throughput_per_s=931 mean_ms=2.15
    - line-18 workers=8 | request throughput_per_s=901 mean_ms=2.16
    - line-19 workers=8 | request throughput_per_s=908 mean_ms=2.17
    - line-2 workers=8 | request throughput_per_s=900 mean_ms=2
    - line-20 workers=16 | request throughput_per_s=915 mean_ms=2.18
    - line-21 workers=16 | request throughput_per_s=922 mean_ms=2.19
    - line-22 workers=16 | request throughput_per_s=929 mean_ms=2.2
    - line-23 workers=16 | request throughput_per_s=936 mean_ms=2.21
    - line-24 workers=16 | request throughput_per_s=906 mean_ms=2.22
    - line-25 workers=16 | request throughput_per_s=913 mean_ms=2.23
    - line-26 workers=16 | request throughput_per_s=920 mean_ms=2.24
    - line-27 workers=16 | request throughput_per_s=927 mean_ms=2.25
    - line-28 workers=16 | request throughput_per_s=934 mean_ms=2.26
    - line-29 workers=16 | request throughput_per_s=904 mean_ms=2.27
    - line-3 workers=8 | request throughput_per_s=907 mean_ms=2.1
    - line-30 workers=16 | request throughput_per_s=911 mean_ms=2.28
    - line-31 workers=16 | request throughput_per_s=918 mean_ms=2.29
    - line-32 workers=16 | request throughput_per_s=925 mean_ms=2.3
    - line-33 workers=16 | request throughput_per_s=932 mean_ms=2.31
    - line-34 workers=16 | request throughput_per_s=902 mean_ms=2.32
    - line-35 workers=16 | request throughput_per_s=909 mean_ms=2.33
    - line-36 workers=16 | request throughput_per_s=916 mean_ms=2.34
    - line-37 workers=16 | request throughput_per_s=923 mean_ms=2.35
    - line-4 workers=8 | request throughput_per_s=914 mean_ms=2.2
    - line-5 workers=8 | request throughput_per_s=921 mean_ms=2.3
    - line-6 workers=8 | request throughput_per_s=928 mean_ms=2.4
    - line-7 workers=8 | request throughput_per_s=935 mean_ms=2.5
    - line-8 workers=8 | request throughput_per_s=905 mean_ms=2.6
    - line-9 workers=8 | request throughput_per_s=912 mean_ms=2.7

- name: timestamped runs of a sweep on a relative clock are runs, unless they are declared a series
  table: |
    time_s,threads,tps,avg_ms
    0,8,900,2.0
    60,8,907,2.1
    120,8,914,2.2
    180,8,921,2.3
    240,8,928,2.4
    300,8,935,2.5
    360,8,905,2.6
    420,8,912,2.7
    480,8,919,2.8
    540,8,926,2.9
    600,8,933,2.10
    660,8,903,2.11
    720,8,910,2.12
    780,8,917,2.13
    840,8,924,2.14
    900,8,931,2.15
    960,8,901,2.16
    1020,8,908,2.17
    1080,16,915,2.18
    1140,16,922,2.19
    1200,16,929,2.20
    1260,16,936,2.21
    1320,16,906,2.22
    1380,16,913,2.23
    1440,16,920,2.24
    1500,16,927,2.25
    1560,16,934,2.26
    1620,16,904,2.27
    1680,16,911,2.28
    1740,16,918,2.29
    1800,16,925,2.30
    1860,16,932,2.31
    1920,16,902,2.32
    1980,16,909,2.33
    2040,16,916,2.34
    2100,16,923,2.35
  options: { columns: time=time_s }
  runs:
    - a | request time_s=0,60,120,180,240,300,360,420,480,540,600,660,720,780,840,900,960,1020,1080,1140,1200,1260,1320,1380,1440,1500,1560,1620,1680,1740,1800,1860,1920,1980,2040,2100 width_s=60×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: a series with only a timestamp each minute stays a series
  table: |
    timestamp,tps,avg_ms
    1760000000,900,2.0
    1760000060,907,2.1
    1760000120,914,2.2
    1760000180,921,2.3
    1760000240,928,2.4
    1760000300,935,2.5
    1760000360,905,2.6
    1760000420,912,2.7
    1760000480,919,2.8
    1760000540,926,2.9
    1760000600,933,2.10
    1760000660,903,2.11
    1760000720,910,2.12
    1760000780,917,2.13
    1760000840,924,2.14
    1760000900,931,2.15
    1760000960,901,2.16
    1760001020,908,2.17
    1760001080,915,2.18
    1760001140,922,2.19
    1760001200,929,2.20
    1760001260,936,2.21
    1760001320,906,2.22
    1760001380,913,2.23
    1760001440,920,2.24
    1760001500,927,2.25
    1760001560,934,2.26
    1760001620,904,2.27
    1760001680,911,2.28
    1760001740,918,2.29
    1760001800,925,2.30
    1760001860,932,2.31
    1760001920,902,2.32
    1760001980,909,2.33
    1760002040,916,2.34
    1760002100,923,2.35
  runs:
    - a | request time_s=0,60,120,180,240,300,360,420,480,540,600,660,720,780,840,900,960,1020,1080,1140,1200,1260,1320,1380,1440,1500,1560,1620,1680,1740,1800,1860,1920,1980,2040,2100 width_s=60×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: a series with its threads every 10 s stays a series
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000010,8,907,2.1
    1760000020,8,914,2.2
    1760000030,8,921,2.3
    1760000040,8,928,2.4
    1760000050,8,935,2.5
    1760000060,8,905,2.6
    1760000070,8,912,2.7
    1760000080,8,919,2.8
    1760000090,8,926,2.9
    1760000100,8,933,2.10
    1760000110,8,903,2.11
    1760000120,8,910,2.12
    1760000130,8,917,2.13
    1760000140,8,924,2.14
    1760000150,8,931,2.15
    1760000160,8,901,2.16
    1760000170,8,908,2.17
    1760000180,8,915,2.18
    1760000190,8,922,2.19
    1760000200,8,929,2.20
    1760000210,8,936,2.21
    1760000220,8,906,2.22
    1760000230,8,913,2.23
    1760000240,8,920,2.24
    1760000250,8,927,2.25
    1760000260,8,934,2.26
    1760000270,8,904,2.27
    1760000280,8,911,2.28
    1760000290,8,918,2.29
    1760000300,8,925,2.30
    1760000310,8,932,2.31
    1760000320,8,902,2.32
    1760000330,8,909,2.33
    1760000340,8,916,2.34
    1760000350,8,923,2.35
  runs:
    - a workers=8 | request time_s=0,10,20,30,40,50,60,70,80,90,100,110,120,130,140,150,160,170,180,190,200,210,220,230,240,250,260,270,280,290,300,310,320,330,340,350 width_s=10×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: a series with more users each second stays a series
  table: |
    timestamp,vus,tps,avg_ms
    1760000000,1,900,2.0
    1760000001,2,907,2.1
    1760000002,3,914,2.2
    1760000003,4,921,2.3
    1760000004,5,928,2.4
    1760000005,6,935,2.5
    1760000006,7,905,2.6
    1760000007,8,912,2.7
    1760000008,9,919,2.8
    1760000009,10,926,2.9
    1760000010,11,933,2.10
    1760000011,12,903,2.11
    1760000012,13,910,2.12
    1760000013,14,917,2.13
    1760000014,15,924,2.14
    1760000015,16,931,2.15
    1760000016,17,901,2.16
    1760000017,18,908,2.17
    1760000018,19,915,2.18
    1760000019,20,922,2.19
    1760000020,21,929,2.20
    1760000021,22,936,2.21
    1760000022,23,906,2.22
    1760000023,24,913,2.23
    1760000024,25,920,2.24
    1760000025,26,927,2.25
    1760000026,27,934,2.26
    1760000027,28,904,2.27
    1760000028,29,911,2.28
    1760000029,30,918,2.29
    1760000030,31,925,2.30
    1760000031,32,932,2.31
    1760000032,33,902,2.32
    1760000033,34,909,2.33
    1760000034,35,916,2.34
    1760000035,36,923,2.35
  runs:
    - a | request time_s=0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29,30,31,32,33,34,35 width_s=1×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: a series with its threads on a relative clock stays a series
  table: |
    time_s,threads,tps,avg_ms
    0,8,900,2.0
    30,8,907,2.1
    60,8,914,2.2
    90,8,921,2.3
    120,8,928,2.4
    150,8,935,2.5
    180,8,905,2.6
    210,8,912,2.7
    240,8,919,2.8
    270,8,926,2.9
    300,8,933,2.10
    330,8,903,2.11
    360,8,910,2.12
    390,8,917,2.13
    420,8,924,2.14
    450,8,931,2.15
    480,8,901,2.16
    510,8,908,2.17
    540,8,915,2.18
    570,8,922,2.19
    600,8,929,2.20
    630,8,936,2.21
    660,8,906,2.22
    690,8,913,2.23
    720,8,920,2.24
    750,8,927,2.25
    780,8,934,2.26
    810,8,904,2.27
    840,8,911,2.28
    870,8,918,2.29
    900,8,925,2.30
    930,8,932,2.31
    960,8,902,2.32
    990,8,909,2.33
    1020,8,916,2.34
    1050,8,923,2.35
  runs:
    - a workers=8 | request time_s=0,30,60,90,120,150,180,210,240,270,300,330,360,390,420,450,480,510,540,570,600,630,660,690,720,750,780,810,840,870,900,930,960,990,1020,1050 width_s=30×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: a series with two faults at the same times stays a series
  table: |
    time_s,fault,tps,avg_ms
    0,none,900,2.0
    0,slow,907,2.1
    1,none,914,2.2
    1,slow,921,2.3
    2,none,928,2.4
    2,slow,935,2.5
    3,none,905,2.6
    3,slow,912,2.7
    4,none,919,2.8
    4,slow,926,2.9
    5,none,933,2.10
    5,slow,903,2.11
    6,none,910,2.12
    6,slow,917,2.13
    7,none,924,2.14
    7,slow,931,2.15
    8,none,901,2.16
    8,slow,908,2.17
    9,none,915,2.18
    9,slow,922,2.19
    10,none,929,2.20
    10,slow,936,2.21
    11,none,906,2.22
    11,slow,913,2.23
    12,none,920,2.24
    12,slow,927,2.25
    13,none,934,2.26
    13,slow,904,2.27
    14,none,911,2.28
    14,slow,918,2.29
    15,none,925,2.30
    15,slow,932,2.31
    16,none,902,2.32
    16,slow,909,2.33
    17,none,916,2.34
    17,slow,923,2.35
  runs:
    - none | request time_s=0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17 width_s=1×18 throughput_per_s=900,914,928,905,919,933,910,924,901,915,929,906,920,934,911,925,902,916 mean_ms=2,2.2,2.4,2.6,2.8,2.1,2.12,2.14,2.16,2.18,2.2,2.22,2.24,2.26,2.28,2.3,2.32,2.34
    - slow scenario=slow fault=slow | request time_s=0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17 width_s=1×18 throughput_per_s=907,921,935,912,926,903,917,931,908,922,936,913,927,904,918,932,909,923 mean_ms=2.1,2.3,2.5,2.7,2.9,2.11,2.13,2.15,2.17,2.19,2.21,2.23,2.25,2.27,2.29,2.31,2.33,2.35

- name: timestamped rows are a series if the fault is stated beyond the length of a row
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000015,8,907,2.1
    1760000030,8,914,2.2
    1760000045,8,921,2.3
    1760000060,8,928,2.4
    1760000075,8,935,2.5
    1760000090,8,905,2.6
    1760000105,8,912,2.7
    1760000120,8,919,2.8
    1760000135,8,926,2.9
    1760000150,8,933,2.10
    1760000165,8,903,2.11
    1760000180,8,910,2.12
    1760000195,8,917,2.13
    1760000210,8,924,2.14
    1760000225,8,931,2.15
    1760000240,8,901,2.16
    1760000255,8,908,2.17
    1760000270,8,915,2.18
    1760000285,8,922,2.19
    1760000300,8,929,2.20
    1760000315,8,936,2.21
    1760000330,8,906,2.22
    1760000345,8,913,2.23
    1760000360,8,920,2.24
    1760000375,8,927,2.25
    1760000390,8,934,2.26
    1760000405,8,904,2.27
    1760000420,8,911,2.28
    1760000435,8,918,2.29
    1760000450,8,925,2.30
    1760000465,8,932,2.31
    1760000480,8,902,2.32
    1760000495,8,909,2.33
    1760000510,8,916,2.34
    1760000525,8,923,2.35
  options: { fault: crash, injectAt: 300 }
  runs:
    - a scenario=crash fault=crash workers=8 | request time_s=0,15,30,45,60,75,90,105,120,135,150,165,180,195,210,225,240,255,270,285,300,315,330,345,360,375,390,405,420,435,450,465,480,495,510,525 width_s=15×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: timestamped rows are a series if the fault is stated beyond the length of a row
  table: |
    timestamp,threads,tps,avg_ms
    1760000000,8,900,2.0
    1760000015,8,907,2.1
    1760000030,8,914,2.2
    1760000045,8,921,2.3
    1760000060,8,928,2.4
    1760000075,8,935,2.5
    1760000090,8,905,2.6
    1760000105,8,912,2.7
    1760000120,8,919,2.8
    1760000135,8,926,2.9
    1760000150,8,933,2.10
    1760000165,8,903,2.11
    1760000180,8,910,2.12
    1760000195,8,917,2.13
    1760000210,8,924,2.14
    1760000225,8,931,2.15
    1760000240,8,901,2.16
    1760000255,8,908,2.17
    1760000270,8,915,2.18
    1760000285,8,922,2.19
    1760000300,8,929,2.20
    1760000315,8,936,2.21
    1760000330,8,906,2.22
    1760000345,8,913,2.23
    1760000360,8,920,2.24
    1760000375,8,927,2.25
    1760000390,8,934,2.26
    1760000405,8,904,2.27
    1760000420,8,911,2.28
    1760000435,8,918,2.29
    1760000450,8,925,2.30
    1760000465,8,932,2.31
    1760000480,8,902,2.32
    1760000495,8,909,2.33
    1760000510,8,916,2.34
    1760000525,8,923,2.35
  options: { fault: crash, injectAt: 5 }
  answers: [ ignore=timestamp ]
  runs:
    - line-10 scenario=crash fault=crash workers=8 | request throughput_per_s=919 mean_ms=2.8
    - line-11 scenario=crash fault=crash workers=8 | request throughput_per_s=926 mean_ms=2.9
    - line-12 scenario=crash fault=crash workers=8 | request throughput_per_s=933 mean_ms=2.1
    - line-13 scenario=crash fault=crash workers=8 | request throughput_per_s=903 mean_ms=2.11
    - line-14 scenario=crash fault=crash workers=8 | request throughput_per_s=910 mean_ms=2.12
    - line-15 scenario=crash fault=crash workers=8 | request throughput_per_s=917 mean_ms=2.13
    - line-16 scenario=crash fault=crash workers=8 | request throughput_per_s=924 mean_ms=2.14
    - line-17 scenario=crash fault=crash workers=8 | request throughput_per_s=931 mean_ms=2.15
    - line-18 scenario=crash fault=crash workers=8 | request throughput_per_s=901 mean_ms=2.16
    - line-19 scenario=crash fault=crash workers=8 | request throughput_per_s=908 mean_ms=2.17
    - line-2 scenario=crash fault=crash workers=8 | request throughput_per_s=900 mean_ms=2
    - line-20 scenario=crash fault=crash workers=8 | request throughput_per_s=915 mean_ms=2.18
    - line-21 scenario=crash fault=crash workers=8 | request throughput_per_s=922 mean_ms=2.19
    - line-22 scenario=crash fault=crash workers=8 | request throughput_per_s=929 mean_ms=2.2
    - line-23 scenario=crash fault=crash workers=8 | request throughput_per_s=936 mean_ms=2.21
    - line-24 scenario=crash fault=crash workers=8 | request throughput_per_s=906 mean_ms=2.22
    - line-25 scenario=crash fault=crash workers=8 | request throughput_per_s=913 mean_ms=2.23
    - line-26 scenario=crash fault=crash workers=8 | request throughput_per_s=920 mean_ms=2.24
    - line-27 scenario=crash fault=crash workers=8 | request throughput_per_s=927 mean_ms=2.25
    - line-28 scenario=crash fault=crash workers=8 | request throughput_per_s=934 mean_ms=2.26
    - line-29 scenario=crash fault=crash workers=8 | request throughput_per_s=904 mean_ms=2.27
    - line-3 scenario=crash fault=crash workers=8 | request throughput_per_s=907 mean_ms=2.1
    - line-30 scenario=crash fault=crash workers=8 | request throughput_per_s=911 mean_ms=2.28
    - line-31 scenario=crash fault=crash workers=8 | request throughput_per_s=918 mean_ms=2.29
    - line-32 scenario=crash fault=crash workers=8 | request throughput_per_s=925 mean_ms=2.3
    - line-33 scenario=crash fault=crash workers=8 | request throughput_per_s=932 mean_ms=2.31
    - line-34 scenario=crash fault=crash workers=8 | request throughput_per_s=902 mean_ms=2.32
    - line-35 scenario=crash fault=crash workers=8 | request throughput_per_s=909 mean_ms=2.33
    - line-36 scenario=crash fault=crash workers=8 | request throughput_per_s=916 mean_ms=2.34
    - line-37 scenario=crash fault=crash workers=8 | request throughput_per_s=923 mean_ms=2.35
    - line-4 scenario=crash fault=crash workers=8 | request throughput_per_s=914 mean_ms=2.2
    - line-5 scenario=crash fault=crash workers=8 | request throughput_per_s=921 mean_ms=2.3
    - line-6 scenario=crash fault=crash workers=8 | request throughput_per_s=928 mean_ms=2.4
    - line-7 scenario=crash fault=crash workers=8 | request throughput_per_s=935 mean_ms=2.5
    - line-8 scenario=crash fault=crash workers=8 | request throughput_per_s=905 mean_ms=2.6
    - line-9 scenario=crash fault=crash workers=8 | request throughput_per_s=912 mean_ms=2.7

- name: a fault column that changes gets a question, and each answer keeps the fault
  table: |
    timestamp,fault,tps,avg_ms
    1760000000,none,900,2.0
    1760000010,none,907,2.1
    1760000020,none,914,2.2
    1760000030,none,921,2.3
    1760000040,none,928,2.4
    1760000050,none,935,2.5
    1760000060,none,905,2.6
    1760000070,none,912,2.7
    1760000080,none,919,2.8
    1760000090,none,926,2.9
    1760000100,none,933,2.10
    1760000110,none,903,2.11
    1760000120,none,910,2.12
    1760000130,none,917,2.13
    1760000140,none,924,2.14
    1760000150,none,931,2.15
    1760000160,none,901,2.16
    1760000170,none,908,2.17
    1760000180,slow,915,2.18
    1760000190,slow,922,2.19
    1760000200,slow,929,2.20
    1760000210,slow,936,2.21
    1760000220,slow,906,2.22
    1760000230,slow,913,2.23
    1760000240,slow,920,2.24
    1760000250,slow,927,2.25
    1760000260,slow,934,2.26
    1760000270,slow,904,2.27
    1760000280,slow,911,2.28
    1760000290,slow,918,2.29
    1760000300,slow,925,2.30
    1760000310,slow,932,2.31
    1760000320,slow,902,2.32
    1760000330,slow,909,2.33
    1760000340,slow,916,2.34
    1760000350,slow,923,2.35
  refusal: its column fault changes in line 20

- name: a fault column that changes gets a question, and each answer keeps the fault
  table: |
    timestamp,fault,tps,avg_ms
    1760000000,none,900,2.0
    1760000010,none,907,2.1
    1760000020,none,914,2.2
    1760000030,none,921,2.3
    1760000040,none,928,2.4
    1760000050,none,935,2.5
    1760000060,none,905,2.6
    1760000070,none,912,2.7
    1760000080,none,919,2.8
    1760000090,none,926,2.9
    1760000100,none,933,2.10
    1760000110,none,903,2.11
    1760000120,none,910,2.12
    1760000130,none,917,2.13
    1760000140,none,924,2.14
    1760000150,none,931,2.15
    1760000160,none,901,2.16
    1760000170,none,908,2.17
    1760000180,slow,915,2.18
    1760000190,slow,922,2.19
    1760000200,slow,929,2.20
    1760000210,slow,936,2.21
    1760000220,slow,906,2.22
    1760000230,slow,913,2.23
    1760000240,slow,920,2.24
    1760000250,slow,927,2.25
    1760000260,slow,934,2.26
    1760000270,slow,904,2.27
    1760000280,slow,911,2.28
    1760000290,slow,918,2.29
    1760000300,slow,925,2.30
    1760000310,slow,932,2.31
    1760000320,slow,902,2.32
    1760000330,slow,909,2.33
    1760000340,slow,916,2.34
    1760000350,slow,923,2.35
  options: { query: "select fault, 100 as throughput_per_s from data" }
  runs:
    - none/trial-1 | request throughput_per_s=100
    - none/trial-10 | request throughput_per_s=100
    - none/trial-11 | request throughput_per_s=100
    - none/trial-12 | request throughput_per_s=100
    - none/trial-13 | request throughput_per_s=100
    - none/trial-14 | request throughput_per_s=100
    - none/trial-15 | request throughput_per_s=100
    - none/trial-16 | request throughput_per_s=100
    - none/trial-17 | request throughput_per_s=100
    - none/trial-18 | request throughput_per_s=100
    - none/trial-2 | request throughput_per_s=100
    - none/trial-3 | request throughput_per_s=100
    - none/trial-4 | request throughput_per_s=100
    - none/trial-5 | request throughput_per_s=100
    - none/trial-6 | request throughput_per_s=100
    - none/trial-7 | request throughput_per_s=100
    - none/trial-8 | request throughput_per_s=100
    - none/trial-9 | request throughput_per_s=100
    - slow/trial-1 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-10 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-11 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-12 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-13 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-14 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-15 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-16 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-17 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-18 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-2 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-3 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-4 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-5 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-6 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-7 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-8 scenario=slow fault=slow | request throughput_per_s=100
    - slow/trial-9 scenario=slow fault=slow | request throughput_per_s=100

- name: a fault column that changes gets a question, and each answer keeps the fault
  table: |
    timestamp,fault,tps,avg_ms
    1760000000,none,900,2.0
    1760000010,none,907,2.1
    1760000020,none,914,2.2
    1760000030,none,921,2.3
    1760000040,none,928,2.4
    1760000050,none,935,2.5
    1760000060,none,905,2.6
    1760000070,none,912,2.7
    1760000080,none,919,2.8
    1760000090,none,926,2.9
    1760000100,none,933,2.10
    1760000110,none,903,2.11
    1760000120,none,910,2.12
    1760000130,none,917,2.13
    1760000140,none,924,2.14
    1760000150,none,931,2.15
    1760000160,none,901,2.16
    1760000170,none,908,2.17
    1760000180,slow,915,2.18
    1760000190,slow,922,2.19
    1760000200,slow,929,2.20
    1760000210,slow,936,2.21
    1760000220,slow,906,2.22
    1760000230,slow,913,2.23
    1760000240,slow,920,2.24
    1760000250,slow,927,2.25
    1760000260,slow,934,2.26
    1760000270,slow,904,2.27
    1760000280,slow,911,2.28
    1760000290,slow,918,2.29
    1760000300,slow,925,2.30
    1760000310,slow,932,2.31
    1760000320,slow,902,2.32
    1760000330,slow,909,2.33
    1760000340,slow,916,2.34
    1760000350,slow,923,2.35
  options: { query: "select fault, 100 as throughput_per_s, timestamp as time_s from data" }
  runs:
    - none | request time_s=0,10,20,30,40,50,60,70,80,90,100,110,120,130,140,150,160,170 width_s=10×18 throughput_per_s=100×18
    - slow scenario=slow fault=slow | request time_s=0,10,20,30,40,50,60,70,80,90,100,110,120,130,140,150,160,170 width_s=10×18 throughput_per_s=100×18

- name: a fault column that changes gets a question, and each answer keeps the fault
  table: |
    timestamp,fault,tps,avg_ms
    1760000000,none,900,2.0
    1760000010,none,907,2.1
    1760000020,none,914,2.2
    1760000030,none,921,2.3
    1760000040,none,928,2.4
    1760000050,none,935,2.5
    1760000060,none,905,2.6
    1760000070,none,912,2.7
    1760000080,none,919,2.8
    1760000090,none,926,2.9
    1760000100,none,933,2.10
    1760000110,none,903,2.11
    1760000120,none,910,2.12
    1760000130,none,917,2.13
    1760000140,none,924,2.14
    1760000150,none,931,2.15
    1760000160,none,901,2.16
    1760000170,none,908,2.17
    1760000180,slow,915,2.18
    1760000190,slow,922,2.19
    1760000200,slow,929,2.20
    1760000210,slow,936,2.21
    1760000220,slow,906,2.22
    1760000230,slow,913,2.23
    1760000240,slow,920,2.24
    1760000250,slow,927,2.25
    1760000260,slow,934,2.26
    1760000270,slow,904,2.27
    1760000280,slow,911,2.28
    1760000290,slow,918,2.29
    1760000300,slow,925,2.30
    1760000310,slow,932,2.31
    1760000320,slow,902,2.32
    1760000330,slow,909,2.33
    1760000340,slow,916,2.34
    1760000350,slow,923,2.35
  options: { fault: slow, injectAt: 180 }
  runs:
    - a scenario=slow fault=slow | request time_s=0,10,20,30,40,50,60,70,80,90,100,110,120,130,140,150,160,170,180,190,200,210,220,230,240,250,260,270,280,290,300,310,320,330,340,350 width_s=10×36 throughput_per_s=900,907,914,921,928,935,905,912,919,926,933,903,910,917,924,931,901,908,915,922,929,936,906,913,920,927,934,904,911,918,925,932,902,909,916,923 mean_ms=2,2.1,2.2,2.3,2.4,2.5,2.6,2.7,2.8,2.9,2.1,2.11,2.12,2.13,2.14,2.15,2.16,2.17,2.18,2.19,2.2,2.21,2.22,2.23,2.24,2.25,2.26,2.27,2.28,2.29,2.3,2.31,2.32,2.33,2.34,2.35

- name: a change of the fault is not ignored in a declared series
  table: |
    timestamp,fault,tps,avg_ms
    1760000000,none,900,2.0
    1760000010,none,907,2.1
    1760000020,none,914,2.2
    1760000030,none,921,2.3
    1760000040,none,928,2.4
    1760000050,none,935,2.5
    1760000060,none,905,2.6
    1760000070,none,912,2.7
    1760000080,none,919,2.8
    1760000090,none,926,2.9
    1760000100,none,933,2.10
    1760000110,none,903,2.11
    1760000120,none,910,2.12
    1760000130,none,917,2.13
    1760000140,none,924,2.14
    1760000150,none,931,2.15
    1760000160,none,901,2.16
    1760000170,none,908,2.17
    1760000180,slow,915,2.18
    1760000190,slow,922,2.19
    1760000200,slow,929,2.20
    1760000210,slow,936,2.21
    1760000220,slow,906,2.22
    1760000230,slow,913,2.23
    1760000240,slow,920,2.24
    1760000250,slow,927,2.25
    1760000260,slow,934,2.26
    1760000270,slow,904,2.27
    1760000280,slow,911,2.28
    1760000290,slow,918,2.29
    1760000300,slow,925,2.30
    1760000310,slow,932,2.31
    1760000320,slow,902,2.32
    1760000330,slow,909,2.33
    1760000340,slow,916,2.34
    1760000350,slow,923,2.35
  options: { columns: time=timestamp }
  refusal: its column fault changes in line 20

- name: a change of the fault is not ignored in two faults with one time
  table: |
    t,fault,tps,avg_ms
    0,none,900,2.0
    1,none,907,2.1
    2,none,914,2.2
    3,none,921,2.3
    4,none,928,2.4
    5,none,935,2.5
    6,none,905,2.6
    7,none,912,2.7
    8,none,919,2.8
    9,crash,926,2.9
    10,crash,933,2.10
    11,crash,903,2.11
    12,crash,910,2.12
    13,crash,917,2.13
    14,crash,924,2.14
    15,crash,931,2.15
    16,crash,901,2.16
    17,crash,908,2.17
    18,none,915,2.18
    19,none,922,2.19
    20,none,929,2.20
    21,none,936,2.21
    22,none,906,2.22
    23,none,913,2.23
    24,none,920,2.24
    25,none,927,2.25
    26,none,934,2.26
    27,cut,904,2.27
    28,cut,911,2.28
    29,cut,918,2.29
    30,cut,925,2.30
    31,cut,932,2.31
    32,cut,902,2.32
    33,cut,909,2.33
    34,cut,916,2.34
    35,cut,923,2.35
  options: { fault: crash, injectAt: 9, liftAt: 18 }
  refusal: its column fault changes in line 11

- name: a change of the fault is not ignored in a fault without its time
  table: |
    timestamp,fault,tps,avg_ms
    1760000000,none,900,2.0
    1760000010,none,907,2.1
    1760000020,none,914,2.2
    1760000030,none,921,2.3
    1760000040,none,928,2.4
    1760000050,none,935,2.5
    1760000060,none,905,2.6
    1760000070,none,912,2.7
    1760000080,none,919,2.8
    1760000090,none,926,2.9
    1760000100,none,933,2.10
    1760000110,none,903,2.11
    1760000120,none,910,2.12
    1760000130,none,917,2.13
    1760000140,none,924,2.14
    1760000150,none,931,2.15
    1760000160,none,901,2.16
    1760000170,none,908,2.17
    1760000180,slow,915,2.18
    1760000190,slow,922,2.19
    1760000200,slow,929,2.20
    1760000210,slow,936,2.21
    1760000220,slow,906,2.22
    1760000230,slow,913,2.23
    1760000240,slow,920,2.24
    1760000250,slow,927,2.25
    1760000260,slow,934,2.26
    1760000270,slow,904,2.27
    1760000280,slow,911,2.28
    1760000290,slow,918,2.29
    1760000300,slow,925,2.30
    1760000310,slow,932,2.31
    1760000320,slow,902,2.32
    1760000330,slow,909,2.33
    1760000340,slow,916,2.34
    1760000350,slow,923,2.35
  options: { fault: slow }
  refusal: its column fault changes in line 20

- name: a change of the fault is not ignored in a flag
  table: |
    t,nemesis,tps,avg_ms
    0,0,900,2.0
    1,0,907,2.1
    2,0,914,2.2
    3,0,921,2.3
    4,0,928,2.4
    5,0,935,2.5
    6,0,905,2.6
    7,0,912,2.7
    8,0,919,2.8
    9,0,926,2.9
    10,1,933,2.10
    11,1,903,2.11
    12,1,910,2.12
    13,1,917,2.13
    14,1,924,2.14
    15,1,931,2.15
    16,1,901,2.16
    17,1,908,2.17
    18,1,915,2.18
    19,1,922,2.19
    20,0,929,2.20
    21,0,936,2.21
    22,0,906,2.22
    23,0,913,2.23
    24,0,920,2.24
    25,0,927,2.25
    26,0,934,2.26
    27,0,904,2.27
    28,0,911,2.28
    29,0,918,2.29
    30,0,925,2.30
    31,0,932,2.31
    32,0,902,2.32
    33,0,909,2.33
    34,0,916,2.34
    35,0,923,2.35
  refusal: its column nemesis changes in line 12

- name: a change of the fault is not ignored in a level
  table: |
    t,fault,severity,tps,avg_ms
    0,slow,1,900,2.0
    1,slow,1,907,2.1
    2,slow,1,914,2.2
    3,slow,1,921,2.3
    4,slow,1,928,2.4
    5,slow,2,935,2.5
    6,slow,2,905,2.6
    7,slow,2,912,2.7
    8,slow,2,919,2.8
    9,slow,2,926,2.9
    10,slow,2,933,2.10
    11,slow,2,903,2.11
    12,slow,2,910,2.12
    13,slow,2,917,2.13
    14,slow,2,924,2.14
    15,slow,2,931,2.15
    16,slow,2,901,2.16
    17,slow,2,908,2.17
    18,slow,2,915,2.18
    19,slow,2,922,2.19
    20,slow,2,929,2.20
    21,slow,2,936,2.21
    22,slow,2,906,2.22
    23,slow,2,913,2.23
    24,slow,2,920,2.24
    25,slow,2,927,2.25
    26,slow,2,934,2.26
    27,slow,2,904,2.27
    28,slow,2,911,2.28
    29,slow,2,918,2.29
    30,slow,2,925,2.30
    31,slow,2,932,2.31
    32,slow,2,902,2.32
    33,slow,2,909,2.33
    34,slow,2,916,2.34
    35,slow,2,923,2.35
  refusal: its column severity changes in line 7

- name: a log of evenly spaced requests with a column qps is no series
  table: |
    sent_s,latency_ms,qps
    0,2.0,4
    0.25,2.1,4
    0.5,2.2,4
    0.75,2.3,4
    1,2.4,4
    1.25,2.5,4
    1.5,2.6,4
    1.75,2.7,4
    2,2.8,4
    2.25,2.9,4
    2.5,2.10,4
    2.75,2.11,4
    3,2.12,4
    3.25,2.13,4
    3.5,2.14,4
    3.75,2.15,4
    4,2.16,4
    4.25,2.17,4
    4.5,2.18,4
    4.75,2.19,4
    5,2.20,4
    5.25,2.21,4
    5.5,2.22,4
    5.75,2.23,4
    6,2.24,4
    6.25,2.25,4
    6.5,2.26,4
    6.75,2.27,4
    7,2.28,4
    7.25,2.29,4
    7.5,2.30,4
    7.75,2.31,4
    8,2.32,4
    8.25,2.33,4
    8.5,2.34,4
    8.75,2.35,4
    9,2.36,4
    9.25,2.37,4
    9.5,2.38,4
    9.75,2.39,4
    10,2.40,4
    10.25,2.41,4
    10.5,2.42,4
    10.75,2.43,4
    11,2.44,4
    11.25,2.45,4
    11.5,2.46,4
    11.75,2.47,4
    12,2.48,4
    12.25,2.49,4
    12.5,2.50,4
    12.75,2.51,4
    13,2.52,4
    13.25,2.53,4
    13.5,2.54,4
    13.75,2.55,4
    14,2.56,4
    14.25,2.57,4
    14.5,2.58,4
    14.75,2.59,4
  runs:
    - a scenario=a log=true

- name: a log of evenly spaced requests with a column count is no series
  table: |
    sent_s,latency_ms,count
    0,2.0,4
    0.25,2.1,4
    0.5,2.2,4
    0.75,2.3,4
    1,2.4,4
    1.25,2.5,4
    1.5,2.6,4
    1.75,2.7,4
    2,2.8,4
    2.25,2.9,4
    2.5,2.10,4
    2.75,2.11,4
    3,2.12,4
    3.25,2.13,4
    3.5,2.14,4
    3.75,2.15,4
    4,2.16,4
    4.25,2.17,4
    4.5,2.18,4
    4.75,2.19,4
    5,2.20,4
    5.25,2.21,4
    5.5,2.22,4
    5.75,2.23,4
    6,2.24,4
    6.25,2.25,4
    6.5,2.26,4
    6.75,2.27,4
    7,2.28,4
    7.25,2.29,4
    7.5,2.30,4
    7.75,2.31,4
    8,2.32,4
    8.25,2.33,4
    8.5,2.34,4
    8.75,2.35,4
    9,2.36,4
    9.25,2.37,4
    9.5,2.38,4
    9.75,2.39,4
    10,2.40,4
    10.25,2.41,4
    10.5,2.42,4
    10.75,2.43,4
    11,2.44,4
    11.25,2.45,4
    11.5,2.46,4
    11.75,2.47,4
    12,2.48,4
    12.25,2.49,4
    12.5,2.50,4
    12.75,2.51,4
    13,2.52,4
    13.25,2.53,4
    13.5,2.54,4
    13.75,2.55,4
    14,2.56,4
    14.25,2.57,4
    14.5,2.58,4
    14.75,2.59,4
  runs:
    - a scenario=a log=true

- name: requests with a start, an end and a count are no intervals
  table: |
    start_s,end_s,count
    0,0.01,100
    1,1.01,120
    2,2.01,0
    3,3.01,0
    4,4.01,80
    5,5.01,110
  runs:
    - a scenario=a log=true

- name: a node that changes its role stays one series
  table: |
    t,node,role,tps
    0,1,leader,9
    0,2,follower,9
    0,3,follower,9
    1,1,leader,9
    1,2,follower,9
    1,3,follower,9
    2,1,leader,9
    2,2,follower,9
    2,3,follower,9
    3,1,follower,9
    3,2,leader,9
    3,3,follower,9
    4,1,follower,9
    4,2,leader,9
    4,3,follower,9
    5,1,follower,9
    5,2,leader,9
    5,3,follower,9
  runs:
    - node-1 settings={"node":1} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=9×6
    - node-2 settings={"node":2} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=9×6
    - node-3 settings={"node":3} | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=9×6

- name: a name in other capitals is the same series
  table: |
    t,system,tps
    0,TiKV,100
    1,TiKV,120
    2,TiKV,0
    3,tikv,0
    4,tikv,80
    5,tikv,110
  runs:
    - a database=TiKV | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a file of latencies does not stop the series beside it
  folder:
    a.csv: |
      t,tps
      0,100
      1,120
      2,0
      3,0
      4,80
      5,110
    b.csv: |
      t,p99_ms
      0,100
      1,120
      2,0
      3,0
      4,80
      5,110
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a series beside a table of runs is left out, with a note
  folder:
    runs.csv: |
      fault,tps
      none,9
    seconds.csv: |
      t,count
      0,100
      1,120
      2,0
      3,0
      4,80
      5,110
  runs:
    - line-2 | request throughput_per_s=9

- name: a series beside a table of runs is left out, with a note
  folder:
    runs.csv: |
      fault,tps
      none,9
    seconds.csv: |
      t,count
      0,100
      1,120
      2,0
      3,0
      4,80
      5,110
  options: { columns: time=t }
  runs:
    - seconds | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: the throughput in sent_GBps needs a query, which gives its unit GB/s
  table: |
    time_ms,sent_GBps
    0,100
    100,120
    200,0
    300,0
    400,80
    500,110
  refusal: has no known headings of runs, a time series or requests

- name: the throughput in sent_GBps needs a query, which gives its unit GB/s
  table: |
    time_ms,sent_GBps
    0,100
    100,120
    200,0
    300,0
    400,80
    500,110
  options: { query: "select time_ms / 1000 as time_s, \"sent_GBps\" as throughput_per_s, 'GB/s' as throughput_unit from data" }
  runs:
    - query settings={"throughput_unit":"GB/s"} | request time_s=0,0.1,0.2,0.3,0.4,0.5 width_s=0.1×6 throughput_per_s=100,120,0,0,80,110

- name: the throughput in Throughput (MiB/s) needs a query, which gives its unit MiB/s
  table: |
    time_ms,Throughput (MiB/s)
    0,100
    100,120
    200,0
    300,0
    400,80
    500,110
  refusal: has no known headings of runs, a time series or requests

- name: the throughput in Throughput (MiB/s) needs a query, which gives its unit MiB/s
  table: |
    time_ms,Throughput (MiB/s)
    0,100
    100,120
    200,0
    300,0
    400,80
    500,110
  options: { query: "select time_ms / 1000 as time_s, \"Throughput (MiB/s)\" as throughput_per_s, 'MiB/s' as throughput_unit from data" }
  runs:
    - query settings={"throughput_unit":"MiB/s"} | request time_s=0,0.1,0.2,0.3,0.4,0.5 width_s=0.1×6 throughput_per_s=100,120,0,0,80,110

- name: the throughput in bytes_per_sec needs a query, which gives its unit bytes/s
  table: |
    time_ms,bytes_per_sec
    0,100
    100,120
    200,0
    300,0
    400,80
    500,110
  refusal: has no known headings of runs, a time series or requests

- name: the throughput in bytes_per_sec needs a query, which gives its unit bytes/s
  table: |
    time_ms,bytes_per_sec
    0,100
    100,120
    200,0
    300,0
    400,80
    500,110
  options: { query: "select time_ms / 1000 as time_s, \"bytes_per_sec\" as throughput_per_s, 'bytes/s' as throughput_unit from data" }
  runs:
    - query settings={"throughput_unit":"bytes/s"} | request time_s=0,0.1,0.2,0.3,0.4,0.5 width_s=0.1×6 throughput_per_s=100,120,0,0,80,110

- name: a legend need not name a last column with 2027/01/15 09:00:00
  table: |
    My test
    #legend: time|tps
    0	100	2027/01/15 09:00:00
    1	120	2027/01/15 09:00:00
    2	0	2027/01/15 09:00:00
    3	0	2027/01/15 09:00:00
    4	80	2027/01/15 09:00:00
    5	110	2027/01/15 09:00:00
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a legend need not name a last column with steady
  table: |
    My test
    #legend: time|tps
    0	100	steady
    1	120	steady
    2	0	steady
    3	0	steady
    4	80	steady
    5	110	steady
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: numbered trials are no clock, and their requests are no rate
  table: |
    trial,threads,duration_s,requests
    0,4,20,2000
    1,4,20,2007
    2,4,20,2014
    3,4,20,2021
    4,4,20,2028
    5,4,20,2035
  refusal: has no known headings of runs, a time series or requests

- name: numbered trials are no clock, and their requests are no rate
  table: |
    trial,threads,duration_s,requests
    0,4,20,2000
    1,4,20,2007
    2,4,20,2014
    3,4,20,2021
    4,4,20,2028
    5,4,20,2035
  options: { query: select requests / duration_s as throughput_per_s from data }
  runs:
    - trial-1 | request throughput_per_s=100
    - trial-2 | request throughput_per_s=100.35
    - trial-3 | request throughput_per_s=100.7
    - trial-4 | request throughput_per_s=101.05
    - trial-5 | request throughput_per_s=101.4
    - trial-6 | request throughput_per_s=101.75

- name: a list of numbers is a series with a stated step
  table: |-
    100
    120
    0
    0
    80
    110
  options: { columns: "throughput=1,seconds=1s" }
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: a list of counts is divided by its stated step
  table: |-
    100
    120
    0
    0
    80
    110
  options: { columns: "count=1,seconds=500ms" }
  runs:
    - a | request time_s=0,0.5,1,1.5,2,2.5 width_s=0.5×6 throughput_per_s=200,240,0,0,160,220

- name: a table that may have requests or intervals is refused
  table: |
    time,count,latency_ms,status
    0,100,2,ok
    1,120,2,ok
    2,0,2,ok
    3,0,2,ok
    4,80,2,ok
    5,110,2,ok
  refusal: the column time does not say whether a request began or ended then

- name: a table that may have requests or intervals is refused
  table: |
    time,count,latency_ms,status
    0,100,2,ok
    1,120,2,ok
    2,0,2,ok
    3,0,2,ok
    4,80,2,ok
    5,110,2,ok
  options: { columns: time=time }
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110 mean_ms=2×6

- name: samples beside the totals of a JSON document are read on request
  table: |-
    [
     {
      "timeline": [
       {
        "t": 0,
        "rps": 100
       },
       {
        "t": 1,
        "rps": 120
       },
       {
        "t": 2,
        "rps": 0
       },
       {
        "t": 3,
        "rps": 0
       },
       {
        "t": 4,
        "rps": 80
       },
       {
        "t": 5,
        "rps": 110
       }
      ],
      "summary": {
       "rps": 68,
       "avg_ms": 7
      }
     }
    ]
  runs:
    - line-1 | request throughput_per_s=68 mean_ms=7

- name: samples beside the totals of a JSON document are read on request
  table: |-
    [
     {
      "timeline": [
       {
        "t": 0,
        "rps": 100
       },
       {
        "t": 1,
        "rps": 120
       },
       {
        "t": 2,
        "rps": 0
       },
       {
        "t": 3,
        "rps": 0
       },
       {
        "t": 4,
        "rps": 80
       },
       {
        "t": 5,
        "rps": 110
       }
      ],
      "summary": {
       "rps": 68,
       "avg_ms": 7
      }
     }
    ]
  options: { columns: time=t }
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: CSV rows below the banner of sysbench are read by their numbers
  table: |
    sysbench 1.0.20

    Running the test with following options:
    Number of threads: 2

    1,2,100.00,9.00
    2,2,120.00,9.00
    3,2,0.00,9.00
    4,2,0.00,9.00
    5,2,80.00,9.00
    6,2,110.00,9.00
    FATAL: lost connection
  refusal: "is the output of sysbench, but ends before its totals: save all that it prints, or repeat the run"

- name: CSV rows below the banner of sysbench are read by their numbers
  table: |
    sysbench 1.0.20

    Running the test with following options:
    Number of threads: 2

    1,2,100.00,9.00
    2,2,120.00,9.00
    3,2,0.00,9.00
    4,2,0.00,9.00
    5,2,80.00,9.00
    6,2,110.00,9.00
    FATAL: lost connection
  options: { columns: "time=1,throughput=3" }
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,120,0,0,80,110

- name: the latencies of numbered requests are not read as a time series
  table: |
    request_seq,total_latency_ms
    1,1.0
    2,1.1
    3,1.2
    4,1.0
    5,1.1
    6,1.2
  refusal: has no known headings of runs, a time series or requests

- name: a latency that forms a sweep stops the import
  table: |-
    latency_ms,tps
    0,900
    0,910
    5,500
    5,510
  refusal: latency_ms may be a result, or a parameter that was swept

- name: a latency that forms a sweep stops the import
  table: |-
    tps,latency
    900,0.5
    910,0.5
    500,10
    510,10
  refusal: latency may be a result, or a parameter that was swept

- name: a latency that forms a sweep stops the import
  table: |-
    latency_ms,tps
    1,900
    5,500
    10,300
    50,90
  refusal: latency_ms may be a result, or a parameter that was swept

- name: a latency that forms a sweep stops the import
  table: |-
    system,latency_ms,tps
    a,10,900
    a,20,500
    b,10,700
    b,20,400
  refusal: latency_ms may be a result, or a parameter that was swept

- name: the user decides what a swept latency is
  table: |-
    latency_ms,tps
    1,900
    1,910
    5,500
    5,510
  options: { columns: parameters=latency_ms }
  runs:
    - line-2 settings={"latency_ms":1} | request throughput_per_s=900
    - line-3 settings={"latency_ms":1} | request throughput_per_s=910
    - line-4 settings={"latency_ms":5} | request throughput_per_s=500
    - line-5 settings={"latency_ms":5} | request throughput_per_s=510

- name: the user decides what a swept latency is
  table: |-
    latency_ms,tps
    1,900
    1,910
    5,500
    5,510
  options: { columns: mean=latency_ms }
  runs:
    - line-2 | request throughput_per_s=900 mean_ms=1
    - line-3 | request throughput_per_s=910 mean_ms=1
    - line-4 | request throughput_per_s=500 mean_ms=5
    - line-5 | request throughput_per_s=510 mean_ms=5

- name: a rounded latency is a result
  table: |-
    threads,latency_ms,tps
    1,2,500
    1,2,510
    8,10,800
    8,10,810
  runs:
    - line-2 workers=1 | request throughput_per_s=500 mean_ms=2
    - line-3 workers=1 | request throughput_per_s=510 mean_ms=2
    - line-4 workers=8 | request throughput_per_s=800 mean_ms=10
    - line-5 workers=8 | request throughput_per_s=810 mean_ms=10

- name: a rounded latency is a result
  table: |-
    batch,latency_ms,tps
    1,2,500
    1,2,510
    8,10,800
    8,10,810
  runs:
    - line-2 settings={"batch":1} | request throughput_per_s=500 mean_ms=2
    - line-3 settings={"batch":1} | request throughput_per_s=510 mean_ms=2
    - line-4 settings={"batch":8} | request throughput_per_s=800 mean_ms=10
    - line-5 settings={"batch":8} | request throughput_per_s=810 mean_ms=10

- name: a rounded latency is a result
  table: |-
    latency_ms,tps
    2,500
    2,510
    3,400
    3,410
  runs:
    - line-2 | request throughput_per_s=500 mean_ms=2
    - line-3 | request throughput_per_s=510 mean_ms=2
    - line-4 | request throughput_per_s=400 mean_ms=3
    - line-5 | request throughput_per_s=410 mean_ms=3

- name: a rounded latency is a result
  table: |-
    latency_ms,tps
    2,500
    3,900
    5,1500
    20,1600
  answers: [ mean=latency_ms, workers=none ]
  runs:
    - line-2 | request throughput_per_s=500 mean_ms=2
    - line-3 | request throughput_per_s=900 mean_ms=3
    - line-4 | request throughput_per_s=1500 mean_ms=5
    - line-5 | request throughput_per_s=1600 mean_ms=20

- name: a rounded latency is a result
  table: |-
    mean_ms,p50_ms
    2,5
  runs:
    - line-2 | request mean_ms=2 p50_ms=5

- name: impossible latencies stop the import
  table: |-
    mean_ms,p50_ms
    41,40
    3,40
  refusal: "line 3, column mean_ms: a mean cannot be below half of the median, but it is 3 ms, and p50_ms is 40 ms"

- name: impossible latencies stop the import
  table: |-
    read_p50_ms,read_p99_us
    4,90
  refusal: "line 2, column read_p99_us: a p99 cannot be below the median, but it is 0.09 ms, and read_p50_ms is 4 ms"

- name: impossible latencies stop the import
  table: |-
    mean_ms,p50_ms
    41,40
    3,40
  options: { columns: mean=none }
  runs:
    - line-2 | request p50_ms=40
    - line-3 | request p50_ms=40

- name: whole ops that other columns contradict are no rate
  table: |-
    threads,ops,mean_ms
    8,30000,4
  refusal: ops may be a rate or a count

- name: whole ops that other columns contradict are no rate
  table: |-
    ops,wall_s
    30000,15
  refusal: ops may be a rate or a count

- name: whole ops that other columns contradict are no rate
  table: |-
    threads,ops,mean_ms
    8,30000,4
  options: { columns: "count=ops,seconds=15s" }
  runs:
    - line-2 workers=8 | request seconds=15 throughput_per_s=2000 mean_ms=4

- name: whole ops may be a rate
  table: |-
    threads,ops
    8,2000
  answers: [ throughput=ops ]
  runs:
    - line-2 workers=8 | request throughput_per_s=2000

- name: a column with a word for failure gets a question
  table: |-
    threads,tps,state
    1,50,fine
    2,90,fine
    4,3,timeout
  answers: [ ignore=state ]
  runs:
    - line-2 workers=1 | request throughput_per_s=50
    - line-3 workers=2 | request throughput_per_s=90
    - line-4 workers=4 | request throughput_per_s=3

- name: success_ops does not split trials
  table: |-
    success_ops,tps
    500,50
    500,49
    20,2
  answers: [ workers=none ]
  runs:
    - line-2 | request throughput_per_s=50
    - line-3 | request throughput_per_s=49
    - line-4 | request throughput_per_s=2

- name: completed_requests does not split trials
  table: |-
    completed_requests,tps
    500,50
    500,49
    20,2
  answers: [ workers=none ]
  runs:
    - line-2 | request throughput_per_s=50
    - line-3 | request throughput_per_s=49
    - line-4 | request throughput_per_s=2

- name: num_acked does not split trials
  table: |-
    num_acked,tps
    500,50
    500,49
    20,2
  answers: [ workers=none ]
  runs:
    - line-2 | request throughput_per_s=50
    - line-3 | request throughput_per_s=49
    - line-4 | request throughput_per_s=2

- name: a column after the number of successes does not split trials without a question
  table: |-
    success_ops,failure_rate,tps
    500,0,50
    500,0,49
    20,0.96,2
  refusal: failure_rate has no unit

- name: the consistency level ALL is no operation type
  table: |-
    consistency,tps
    ALL,50
    ALL,49
  runs:
    - line-2 | request throughput_per_s=50
    - line-3 | request throughput_per_s=49

- name: return_error counts failed requests
  table: |-
    tps,seconds,return_error
    50,10,3
    49,10,0
  runs:
    - line-2 | request seconds=10 throughput_per_s=50 failed_per_s=0.3
    - line-3 | request seconds=10 throughput_per_s=49 failed_per_s=0

- name: a count beside its rate is no question
  table: |-
    threads,elapsed_sec,read.ops,read.rps
    4,5,2000,400
    8,5,3500,700
  runs:
    - line-2 workers=4 | read seconds=5 throughput_per_s=400
    - line-3 workers=8 | read seconds=5 throughput_per_s=700

- name: the same rate twice is no question
  table: |-
    kops_per_sec,throughput
    0.4,400
    0.7,700
  runs:
    - line-2 | request throughput_per_s=400
    - line-3 | request throughput_per_s=700

- name: transactions beside queries is no question
  table: |-
    tps,qps
    400,8000
    700,14000
  runs:
    - line-2 | request throughput_per_s=400
    - line-3 | request throughput_per_s=700

- name: "columns that claim one result stop the import: a total and a stage"
  table: |-
    inserts_per_s,total_p50_ms,lock_p50_ms,write_p50_ms
    50.5,20.4,4.2,12.1
    49.5,20.6,4.3,3.2
  refusal: write_p50_ms and total_p50_ms may each be the p50 latency

- name: "columns that claim one result stop the import: only stages"
  table: |-
    threads,lock_p99_ms,write_p99_ms
    1,4.2,12.1
    2,4.3,3.2
  refusal: write_p99_ms and lock_p99_ms may each be the p99 latency

- name: "columns that claim one result stop the import: two rates"
  table: |-
    throughput,goodput
    900,400
    910,410
  refusal: throughput and goodput may each be the throughput, but they differ

- name: a latency that the user names replaces that of a stage
  table: |-
    inserts_per_s,total_p50_ms,lock_p50_ms,write_p50_ms
    50.5,20.4,4.2,12.1
    49.5,20.6,4.3,3.2
  options: { columns: p50=total_p50_ms }
  runs:
    - line-2 | request p50_ms=20.4 | write throughput_per_s=50.5
    - line-3 | request p50_ms=20.6 | write throughput_per_s=49.5

- name: a marker is a missing value in runs and in a series
  table: |-
    threads,successful_ops_per_sec,mean_ms
    8,400,None
    9,500,2
  runs:
    - line-2 workers=8 | request throughput_per_s=400
    - line-3 workers=9 | request throughput_per_s=500 mean_ms=2

- name: a marker is a missing value in runs and in a series
  table: |-
    time_s,ok_per_s,mean_ms
    0,400,None
    1,500,2
    2,450,3
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=400,500,450 mean_ms=NaN,2,3

- name: a marker is a missing value in runs and in a series
  table: |-
    threads,successful_ops_per_sec,mean_ms
    8,400,inf
    9,500,2
  runs:
    - line-2 workers=8 | request throughput_per_s=400
    - line-3 workers=9 | request throughput_per_s=500 mean_ms=2

- name: a marker is a missing value in runs and in a series
  table: |-
    time_s,ok_per_s,mean_ms
    0,400,inf
    1,500,2
    2,450,3
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=400,500,450 mean_ms=NaN,2,3

- name: a marker is a missing value in runs and in a series
  table: |-
    threads,successful_ops_per_sec,mean_ms
    8,400,-1
    9,500,2
  runs:
    - line-2 workers=8 | request throughput_per_s=400
    - line-3 workers=9 | request throughput_per_s=500 mean_ms=2

- name: a marker is a missing value in runs and in a series
  table: |-
    time_s,ok_per_s,mean_ms
    0,400,-1
    1,500,2
    2,450,3
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=400,500,450 mean_ms=NaN,2,3

- name: a marker is a missing value in runs and in a series
  table: |-
    threads,successful_ops_per_sec,mean_ms
    8,400,?
    9,500,2
  runs:
    - line-2 workers=8 | request throughput_per_s=400
    - line-3 workers=9 | request throughput_per_s=500 mean_ms=2

- name: a marker is a missing value in runs and in a series
  table: |-
    time_s,ok_per_s,mean_ms
    0,400,?
    1,500,2
    2,450,3
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=400,500,450 mean_ms=NaN,2,3

- name: a marker is a missing value in runs and in a series
  table: |-
    threads,successful_ops_per_sec,mean_ms
    8,400,N/A
    9,500,2
  runs:
    - line-2 workers=8 | request throughput_per_s=400
    - line-3 workers=9 | request throughput_per_s=500 mean_ms=2

- name: a marker is a missing value in runs and in a series
  table: |-
    time_s,ok_per_s,mean_ms
    0,400,N/A
    1,500,2
    2,450,3
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=400,500,450 mean_ms=NaN,2,3

- name: a marker is a missing value in runs and in a series
  table: |-
    threads,successful_ops_per_sec,mean_ms
    8,400,FAILED
    9,500,2
  runs:
    - line-2 workers=8 | request throughput_per_s=400
    - line-3 workers=9 | request throughput_per_s=500 mean_ms=2

- name: a marker is a missing value in runs and in a series
  table: |-
    time_s,ok_per_s,mean_ms
    0,400,FAILED
    1,500,2
    2,450,3
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=400,500,450 mean_ms=NaN,2,3

- name: a marker is a missing value in runs and in a series
  table: "threads,successful_ops_per_sec,mean_ms

    8,400,\e[31m-\e[0m

    9,500,2"
  runs:
    - line-2 workers=8 | request throughput_per_s=400
    - line-3 workers=9 | request throughput_per_s=500 mean_ms=2

- name: a marker is a missing value in runs and in a series
  table: "time_s,ok_per_s,mean_ms

    0,400,\e[31m-\e[0m

    1,500,2

    2,450,3"
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=400,500,450 mean_ms=NaN,2,3

- name: an outage beside a throughput that is measured
  table: |-
    fault,outage_s,tps
    crash,7,50
    crash,13,51
    crash,6,60
    crash,9,62
  answers: [ outage_s=outage_s ]
  runs:
    - line-2 scenario=crash fault=crash | request throughput_per_s=50 | outage_s=7
    - line-3 scenario=crash fault=crash | request throughput_per_s=51 | outage_s=13
    - line-4 scenario=crash fault=crash | request throughput_per_s=60 | outage_s=6
    - line-5 scenario=crash fault=crash | request throughput_per_s=62 | outage_s=9

- name: an outage beside a throughput that is chosen once each
  table: |-
    fault,outage_s,tps
    pause,5,50
    pause,10,40
    pause,30,30
  answers: [ parameters=outage_s ]
  runs:
    - line-2 scenario=pause fault=pause settings={"outage_s":5} | request throughput_per_s=50
    - line-3 scenario=pause fault=pause settings={"outage_s":10} | request throughput_per_s=40
    - line-4 scenario=pause fault=pause settings={"outage_s":30} | request throughput_per_s=30

- name: an outage beside a throughput that is chosen in fractions
  table: |-
    outage_s,tps
    0.5,50
    1.5,40
    0.5,51
    1.5,41
  answers: [ parameters=outage_s ]
  runs:
    - line-2 settings={"outage_s":0.5} | request throughput_per_s=50
    - line-3 settings={"outage_s":1.5} | request throughput_per_s=40
    - line-4 settings={"outage_s":0.5} | request throughput_per_s=51
    - line-5 settings={"outage_s":1.5} | request throughput_per_s=41

- name: an outage beside a throughput that is measured, and last
  table: |-
    fault,tps,outage_s
    crash,50,1.5
    crash,51,1.4
  runs:
    - line-2 scenario=crash fault=crash | request throughput_per_s=50 | outage_s=1.5
    - line-3 scenario=crash fault=crash | request throughput_per_s=51 | outage_s=1.4

- name: an outage beside a throughput that is chosen
  table: |-
    system,outage_s,tps
    a,5,50
    a,10,40
    b,5,60
    b,10,52
  answers: [ parameters=outage_s ]
  runs:
    - line-2 database=a settings={"outage_s":5} | request throughput_per_s=50
    - line-3 database=a settings={"outage_s":10} | request throughput_per_s=40
    - line-4 database=b settings={"outage_s":5} | request throughput_per_s=60
    - line-5 database=b settings={"outage_s":10} | request throughput_per_s=52

- name: an outage beside a throughput that is described in words
  table: |-
    trial,tps,failover_s
    1,50,>30
    1,51,>30
  answers: [ ignore=failover_s ]
  runs:
    - line-2 | request throughput_per_s=50
    - line-3 | request throughput_per_s=51

- name: unnumbered trials that differ more than threefold may be a curve
  table: |-
    database,throughput
    A,100
    A,110
    B,100
    B,250
    B,301
  answers: [ workers=none ]
  runs:
    - line-2 database=A | request throughput_per_s=100
    - line-3 database=A | request throughput_per_s=110
    - line-4 database=B | request throughput_per_s=100
    - line-5 database=B | request throughput_per_s=250
    - line-6 database=B | request throughput_per_s=301

- name: there is no question about rows that differ threefold
  table: |-
    fault,throughput
    none,100
    none,300
  runs:
    - line-2 | request throughput_per_s=100
    - line-3 | request throughput_per_s=300

- name: there is no question about rows that are numbered
  table: |-
    trial,throughput
    1,100
    2,900
  runs:
    - line-2 | request throughput_per_s=100
    - line-3 | request throughput_per_s=900

- name: there is no question about rows that have a load
  table: |-
    workers,throughput
    1,100
    8,900
  runs:
    - line-2 workers=1 | request throughput_per_s=100
    - line-3 workers=8 | request throughput_per_s=900

- name: there is no question about rows that have different levels
  table: |-
    fault,severity,throughput
    delay,1,900
    delay,50,100
  runs:
    - line-2 scenario=delay fault=delay severity=1 | request throughput_per_s=900
    - line-3 scenario=delay fault=delay severity=50 | request throughput_per_s=100

- name: there is no question about rows that are reads and writes
  table: |-
    kind,throughput
    read,900
    write,100
  runs:
    - line-2 | read throughput_per_s=900 | write throughput_per_s=100

- name: there is no question about rows that include one that served nothing
  table: |-
    fault,throughput
    crash,0
    crash,900
    crash,910
  runs:
    - line-2 scenario=crash fault=crash | request throughput_per_s=0
    - line-3 scenario=crash fault=crash | request throughput_per_s=900
    - line-4 scenario=crash fault=crash | request throughput_per_s=910

- name: usual names, units and forms need no option
  table: |
    workers,throughput_per_s,mean_ms,p99_ms
    8,1200.5,2,30
  runs:
    - line-2 workers=8 | request throughput_per_s=1200.5 mean_ms=2 p99_ms=30

- name: usual names, units and forms need no option
  table: |
    threads,ops_per_sec,avg_latency_us,p95_us,p99_us
    8,1200.5,2000,9000,30000
  runs:
    - line-2 workers=8 | request throughput_per_s=1200.5 mean_ms=2 p95_ms=9 p99_ms=30

- name: usual names, units and forms need no option
  table: |
    ClientCount	Requests/sec	Average (s)	99% (s)
    8	1200.5	0.002	0.03
  runs:
    - line-2 workers=8 | request throughput_per_s=1200.5 mean_ms=2 p99_ms=30

- name: usual names, units and forms need no option
  table: "Throughput, by Ann


    Clients;TPS;Latency (ms);99th percentile (µs)\r

    8;1.200,5;2,0;30.000\r

    ;;;\r

    Average;1;1;1\r\n"
  runs:
    - line-4 workers=8 | request throughput_per_s=1200.5 mean_ms=2 p99_ms=30

- name: usual names, units and forms need no option
  table: |
    | threads | kops/s | mean | p99 |
    |---|---|---|---|
    | 8 | 1.2005 | 2 ms | 0.03s |
  runs:
    - line-3 workers=8 | request throughput_per_s=1200.5 mean_ms=2 p99_ms=30

- name: usual names, units and forms need no option
  table: |
    timestamp,clients,duration_s,qps,mean_ms,p99_ms
    2027-01-15T09:00:00,8,20,1200.5,2,30
  runs:
    - line-2 workers=8 | request seconds=20 throughput_per_s=1200.5 mean_ms=2 p99_ms=30

- name: usual names, units and forms need no option
  table: |-
    [
    {"threads": 8, "throughput": 1200.5,
    "meanMs": 2, "p99Ms": 30}]
  runs:
    - line-1 workers=8 | request throughput_per_s=1200.5 mean_ms=2 p99_ms=30

- name: --columns names other columns, and a unit is never guessed
  table: |
    n,speed,tail
    4,50,900
  options: { columns: "workers=n,throughput=speed,p99=tail:us" }
  runs:
    - line-2 workers=4 | request throughput_per_s=50 p99_ms=0.9

- name: --columns names other columns, and a unit is never guessed
  table: |
    a, 50, 900
  options: { columns: "throughput=2,p99=3:us" }
  runs:
    - line-1 | request throughput_per_s=50 p99_ms=0.9

- name: --columns names other columns, and a unit is never guessed
  table: |
    tps,p99
    5,7
  refusal: "line 2, column p99: the unit of 7 is not known"

- name: --columns names other columns, and a unit is never guessed
  table: |
    threads,tps
    1,-2
  refusal: 'line 2, column tps: expected a number of at least 0, received "-2"'

- name: what a table lacks is not measured
  table: |
    fault,median_ms
    none,4
    crash,N/A
  runs:
    - line-2 | request p50_ms=4
    - line-3 scenario=crash fault=crash failed=true

- name: reads and writes are one run, in a wide table and in a long one
  table: |
    duration_s,throughput,read_count,read_p99_ms,update_count,update_p99_ms
    10,40,300,2,100,9
  runs:
    - line-2 | read seconds=10 throughput_per_s=30 p99_ms=2 | write seconds=10 throughput_per_s=10 p99_ms=9

- name: reads and writes are one run, in a wide table and in a long one
  table: |
    op,throughput,p99_ms
    READ,30,2
    UPDATE,10,9
    TOTAL,40,8
  runs:
    - line-2 | read throughput_per_s=30 p99_ms=2 | write throughput_per_s=10 p99_ms=9

- name: faults have either of their names, or the user’s
  table: |
    scenario,level,tps
    Baseline,,5
    healthy,0,5
    ,,5
    leader_freeze,,5
    packet-loss (follower),8,5
    Backup job on the primary,50 ms,5
  runs:
    - line-2 | request throughput_per_s=5
    - line-3 | request throughput_per_s=5
    - line-4 | request throughput_per_s=5
    - line-5 scenario=pause-leader fault=pause target_role=leader | request throughput_per_s=5
    - line-6 scenario=network-loss-follower fault=network-loss target_role=follower severity=8 severity_unit=percent | request throughput_per_s=5
    - line-7 scenario=Backup job-leader fault=Backup job target_role=leader severity=50 severity_unit=ms | request throughput_per_s=5

- name: faults have either of their names, or the user’s
  table: |
    threads,tps
    1,5
  options: { fault: freeze, role: leader }
  runs:
    - line-2 scenario=pause-leader fault=pause target_role=leader workers=1 | request throughput_per_s=5

- name: a user’s slow disk is not taken for the stall that once had this label
  table: |
    threads,tps
    1,5
  options: { fault: slow-disk, role: leader }
  runs:
    - line-2 scenario=slow-disk-leader fault=slow-disk target_role=leader workers=1 | request throughput_per_s=5

- name: an unknown column tells settings or faults apart, unless it is a result
  table: |
    fault,nodes,quota,cpu,tps
    none,3,,41.7,9
    none,5,,43.9,8
    slow,3,10,12.3,2
    slow,3,20,22.4,4
  answers: [ parameters=nodes+quota+cpu ]
  runs:
    - line-2 settings={"nodes":3} | request throughput_per_s=9
    - line-3 settings={"nodes":5} | request throughput_per_s=8
    - line-4 scenario=slow, quota 10 fault=slow settings={"nodes":3} | request throughput_per_s=2
    - line-5 scenario=slow, quota 20 fault=slow settings={"nodes":3} | request throughput_per_s=4

- name: an unknown column tells settings or faults apart, unless it is a result
  table: |
    fault,nodes,quota,cpu,tps
    none,3,,41.7,9
    none,5,,43.9,8
    slow,3,10,12.3,2
    slow,3,20,22.4,4
  options: { columns: ignore=nodes+quota }
  answers: [ parameters=none ]
  runs:
    - line-2 | request throughput_per_s=9
    - line-3 | request throughput_per_s=8
    - line-4 scenario=slow fault=slow | request throughput_per_s=2
    - line-5 scenario=slow fault=slow | request throughput_per_s=4

- name: a log of requests with a rate or a running mean stays a log
  table: |
    sent_s,latency_ms,threads,qps
    0,4,2,10
    1,5,2,11
    2,4,2,12
  runs:
    - a scenario=a log=true

- name: a log of requests with a rate or a running mean stays a log
  table: |
    sent_s,latency_ms,threads,throughput
    0,4,2,10
    1,5,2,11
    2,4,2,12
  runs:
    - a scenario=a log=true

- name: a log of requests with a rate or a running mean stays a log
  table: |
    sent_s,latency_ms,threads,avg_ms
    0,4,2,10
    1,5,2,11
    2,4,2,12
  runs:
    - a scenario=a log=true

- name: a log of requests with a rate or a running mean stays a log
  table: |
    sent_s,latency_ms,threads,p99_ms
    0,4,2,10
    1,5,2,11
    2,4,2,12
  runs:
    - a scenario=a log=true

- name: runs with a start and a latency are no requests
  table: |
    start_s,latency_ms,threads,tps
    0,4,1,250
    60,5,2,400
  answers: [ mean=latency_ms ]
  runs:
    - line-2 workers=1 | request throughput_per_s=250 mean_ms=4
    - line-3 workers=2 | request throughput_per_s=400 mean_ms=5

- name: a level in which baselines differ gets a question
  table: |
    fault,level,block,ops,seconds
    none,strong,4,600,60
    none,weak,8,1200,60
  answers: [ parameters=level ]
  runs:
    - line-2 settings={"level":"strong"} | request seconds=60 throughput_per_s=10
    - line-3 settings={"level":"weak"} | request seconds=60 throughput_per_s=20

- name: a column that grows with the workers does not break their curve
  table: |
    threads,requests,tps
    1,100,5
    1,100,6
    2,200,9
    2,200,8
  runs:
    - line-2 workers=1 | request throughput_per_s=5
    - line-3 workers=1 | request throughput_per_s=6
    - line-4 workers=2 | request throughput_per_s=9
    - line-5 workers=2 | request throughput_per_s=8

- name: severities get one unit
  table: |
    fault,role,level,tps
    swap,leader,512MB,5
    swap,leader,1 GB,6
  runs:
    - line-2 scenario=swap-leader fault=swap target_role=leader severity=512 severity_unit=MB | request throughput_per_s=5
    - line-3 scenario=swap-leader fault=swap target_role=leader severity=1024 severity_unit=MB | request throughput_per_s=6

- name: the seconds of one run are no trials
  table: |
    second,tps
    1,9
    2,8
    3,9
    4,0
    5,7
  runs:
    - a | request time_s=0,1,2,3,4 width_s=1×5 throughput_per_s=9,8,9,0,7

- name: connections that follow the clients do not break their curve
  table: |
    ClientCount,ConnectionCount,tps
    1,1,5
    100,10,6
    1000,10,9
  runs:
    - line-2 workers=1 | request throughput_per_s=5
    - line-3 workers=100 | request throughput_per_s=6
    - line-4 workers=1000 | request throughput_per_s=9

- name: the names of runs do not part a fault from its baseline
  table: |
    nodes,fault,file,tps
    3,none,exp0_s3_trial1,9
    3,none,exp0_s3_trial2,8
    5,none,exp0_s5_trial1,9
    5,none,exp0_s5_trial2,8
    3,crash,exp1_s3_trial1,9
    3,crash,exp1_s3_trial2,8
    5,crash,exp1_s5_trial1,9
    5,crash,exp1_s5_trial2,8
  runs:
    - line-2 settings={"nodes":3} | request throughput_per_s=9
    - line-3 settings={"nodes":3} | request throughput_per_s=8
    - line-4 settings={"nodes":5} | request throughput_per_s=9
    - line-5 settings={"nodes":5} | request throughput_per_s=8
    - line-6 scenario=crash fault=crash settings={"nodes":3} | request throughput_per_s=9
    - line-7 scenario=crash fault=crash settings={"nodes":3} | request throughput_per_s=8
    - line-8 scenario=crash fault=crash settings={"nodes":5} | request throughput_per_s=9
    - line-9 scenario=crash fault=crash settings={"nodes":5} | request throughput_per_s=8

- name: capitals make no second system or fault
  table: |
    db,fault,tps
    TiKV,Backup job,5
    tikv,backup job,6
  runs:
    - line-2 database=TiKV scenario=Backup job fault=Backup job | request throughput_per_s=5
    - line-3 database=TiKV scenario=Backup job fault=Backup job | request throughput_per_s=6

- name: another program’s manifest.json does not make its folder a capture
  folder:
    manifest.json: '{"system": "etcd"}'
    totals.csv: |
      threads,tps
      4,50
  runs:
    - line-2 workers=4 | request throughput_per_s=50

- name: a count of errors becomes a rate
  table: |
    workers,duration_s,throughput,errors
    8,20,100,50
  runs:
    - line-2 workers=8 | request seconds=20 throughput_per_s=100 failed_per_s=2.5

- name: a table is read as saved by pandas
  table: |
    ,fault,role,threads,tps
    0,none,,8,40
    1,crash,leader,8,20
  runs:
    - line-2 workers=8 | request throughput_per_s=40
    - line-3 scenario=crash-leader fault=crash target_role=leader workers=8 | request throughput_per_s=20

- name: a table is read as saved by write.csv of R
  table: |
    "","fault","role","threads","tps"
    "1","none",NA,8,40
    "2","crash","leader",8,20
  runs:
    - line-2 workers=8 | request throughput_per_s=40
    - line-3 scenario=crash-leader fault=crash target_role=leader workers=8 | request throughput_per_s=20

- name: a table is read as saved by write.table of R
  table: |
    "fault" "role" "threads" "tps"
    "1" "none" NA 8 40
    "2" "crash" "leader" 8 20
  runs:
    - line-2 workers=8 | request throughput_per_s=40
    - line-3 scenario=crash-leader fault=crash target_role=leader workers=8 | request throughput_per_s=20

- name: a table is read as saved by a sheet with a title
  table: |
    Throughput,,,
    ,,,
    fault,role,threads,tps
    none,,8,40
    crash,leader,8,20
  runs:
    - line-4 workers=8 | request throughput_per_s=40
    - line-5 scenario=crash-leader fault=crash target_role=leader workers=8 | request throughput_per_s=20

- name: a table is read as saved by to_json of pandas
  table: '{"fault":{"0":"none","1":"leader_crash"},"tps":{"0":40,"1":20}}'
  runs:
    - line-1 | request throughput_per_s=40
    - line-2 scenario=crash-leader fault=crash target_role=leader | request throughput_per_s=20

- name: a table is read as saved by JSON by scenario
  table: '{"baseline":{"tps":40,"cpu":{"mean":3}},"leader_crash":{"tps":20,"cpu":{"mean":NaN}}}'
  runs:
    - line-1 | request throughput_per_s=40
    - line-2 scenario=crash-leader fault=crash target_role=leader | request throughput_per_s=20

- name: a table is read as saved by JSON with samples
  table: '[{"fault":"none","stats":{"tps":40},"samples":[{"tps":1},{"tps":2}]},{"fault":"leader_crash","stats":{"tps":20}}]'
  runs:
    - line-1 | request throughput_per_s=40
    - line-2 scenario=crash-leader fault=crash target_role=leader | request throughput_per_s=20

- name: a table is read as saved by a long table
  table: |
    fault,metric,value,unit
    none,throughput,40,ops/s
    none,cpu,3,%
    leader_crash,throughput,20,ops/s
  runs:
    - line-2 | request throughput_per_s=40
    - line-4 scenario=crash-leader fault=crash target_role=leader | request throughput_per_s=20

- name: an empty fault is merged with the cell above only if the baseline has a name
  table: |
    fault,role,tps
    none,,9
    ,,8
    crash,leader,2
    ,,3
    ,follower,7
  runs:
    - line-2 | request throughput_per_s=9
    - line-3 | request throughput_per_s=8
    - line-4 scenario=crash-leader fault=crash target_role=leader | request throughput_per_s=2
    - line-5 scenario=crash-leader fault=crash target_role=leader | request throughput_per_s=3
    - line-6 scenario=crash-follower fault=crash target_role=follower | request throughput_per_s=7

- name: an empty fault is merged with the cell above only if the baseline has a name
  table: |
    fault,role,tps
    crash,leader,2
    ,,9
  runs:
    - line-2 scenario=crash-leader fault=crash target_role=leader | request throughput_per_s=2
    - line-3 | request throughput_per_s=9

- name: an extra column with a counter along a curve
  table: |
    clients,tps,retries
    1,9,0
    4,30,0
    16,60,17
  runs:
    - line-2 workers=1 | request throughput_per_s=9
    - line-3 workers=4 | request throughput_per_s=30
    - line-4 workers=16 | request throughput_per_s=60

- name: an extra column with a counter in numbered trials
  table: |
    clients,trial,retries,tps
    1,1,0,9
    1,2,2,8
    4,1,0,30
    4,2,2,31
  runs:
    - line-2 workers=1 | request throughput_per_s=9
    - line-3 workers=1 | request throughput_per_s=8
    - line-4 workers=4 | request throughput_per_s=30
    - line-5 workers=4 | request throughput_per_s=31

- name: an extra column with a row number
  table: |
    no,clients,tps
    1,1,9
    2,1,8
    3,4,30
    4,4,31
  answers: [ parameters=none ]
  runs:
    - line-2 workers=1 | request throughput_per_s=9
    - line-3 workers=1 | request throughput_per_s=8
    - line-4 workers=4 | request throughput_per_s=30
    - line-5 workers=4 | request throughput_per_s=31

- name: an extra column with a CPU usage
  table: |
    clients,tps,cpu_usage
    1,9,10
    1,8,20
    4,30,50
    4,31,50
  answers: [ parameters=none ]
  runs:
    - line-2 workers=1 | request throughput_per_s=9
    - line-3 workers=1 | request throughput_per_s=8
    - line-4 workers=4 | request throughput_per_s=30
    - line-5 workers=4 | request throughput_per_s=31

- name: an extra column with failed nodes at each load
  table: |
    failed_nodes,clients,tps
    0,1,9
    0,4,30
    1,1,5
    1,4,20
  runs:
    - line-2 workers=1 settings={"failed_nodes":0} | request throughput_per_s=9
    - line-3 workers=4 settings={"failed_nodes":0} | request throughput_per_s=30
    - line-4 workers=1 settings={"failed_nodes":1} | request throughput_per_s=5
    - line-5 workers=4 settings={"failed_nodes":1} | request throughput_per_s=20

- name: an extra column with failures at each load
  table: |
    failures,clients,tps
    0,1,9
    0,4,30
    1,1,5
    1,4,20
  answers: [ parameters=failures ]
  runs:
    - line-2 workers=1 settings={"failures":0} | request throughput_per_s=9
    - line-3 workers=4 settings={"failures":0} | request throughput_per_s=30
    - line-4 workers=1 settings={"failures":1} | request throughput_per_s=5
    - line-5 workers=4 settings={"failures":1} | request throughput_per_s=20

- name: an extra column with an injected delay
  table: |
    rtt_set_ms,clients,tps
    0,1,9
    0,4,30
    20,1,5
    20,4,20
  answers: [ parameters=rtt_set_ms ]
  runs:
    - line-2 workers=1 settings={"rtt_set_ms":0} | request throughput_per_s=9
    - line-3 workers=4 settings={"rtt_set_ms":0} | request throughput_per_s=30
    - line-4 workers=1 settings={"rtt_set_ms":20} | request throughput_per_s=5
    - line-5 workers=4 settings={"rtt_set_ms":20} | request throughput_per_s=20

- name: an extra column with a sweep in the last column
  table: |
    tps,batch
    9,1
    50,16
    80,256
  answers: [ parameters=batch ]
  runs:
    - line-2 settings={"batch":1} | request throughput_per_s=9
    - line-3 settings={"batch":16} | request throughput_per_s=50
    - line-4 settings={"batch":256} | request throughput_per_s=80

- name: an extra column with a parameter with loads of its own
  table: |
    nodes,clients,tps
    3,1,9
    3,2,15
    5,4,20
    5,8,22
  runs:
    - line-2 workers=1 settings={"nodes":3} | request throughput_per_s=9
    - line-3 workers=2 settings={"nodes":3} | request throughput_per_s=15
    - line-4 workers=4 settings={"nodes":5} | request throughput_per_s=20
    - line-5 workers=8 settings={"nodes":5} | request throughput_per_s=22

- name: the user names the baseline, or the column with the level of a fault
  table: |
    network,tps
    Localhost,9
    wan,2
  options: { values: baseline=localhost }
  runs:
    - line-2 | request throughput_per_s=9
    - line-3 scenario=wan fault=wan | request throughput_per_s=2

- name: the user names the baseline, or the column with the level of a fault
  table: |
    rtt_ms,tps
    0,9
    50,2
  options: { columns: severity=rtt_ms, fault: network-delay, role: leader }
  runs:
    - line-2 | request throughput_per_s=9
    - line-3 scenario=network-delay-leader fault=network-delay target_role=leader severity=50 severity_unit=ms | request throughput_per_s=2

- name: the user names the baseline, or the column with the level of a fault
  table: |
    fault,tps
    lan,9
  options: { values: baseline=local }
  refusal: no fault or level in

- name: a column that the user names is never replaced
  table: |
    during,duration_s,read_count,write_count
    80,10,900,900
  options: { columns: throughput=during }
  runs:
    - line-2 | request seconds=10 throughput_per_s=80

- name: a column that the user names is never replaced
  table: |
    good,seconds,tps
    50,10,9
  options: { columns: count=good }
  runs:
    - line-2 | request seconds=10 throughput_per_s=5

- name: overall columns stay unless reads and writes repeat them
  table: |
    read_tps,read_mean_ms,p99_ms
    9,2,40
  runs:
    - line-2 | read throughput_per_s=9 mean_ms=2 | request p99_ms=40

- name: overall columns stay unless reads and writes repeat them
  table: |
    tps,write_tps
    10,1
  runs:
    - line-2 | request throughput_per_s=10 | write throughput_per_s=1

- name: overall columns stay unless reads and writes repeat them
  table: |
    tps,read_tps,write_tps
    10,9,1
  runs:
    - line-2 | read throughput_per_s=9 | write throughput_per_s=1

- name: a row without numbers is a failed run, and a footnote is none
  table: |
    fault,threads,tps
    none,8,9
    swap,8,OOM
    crash,8,
    Measured in May,,
  runs:
    - line-2 workers=8 | request throughput_per_s=9
    - line-3 scenario=swap fault=swap workers=8 failed=true
    - line-4 scenario=crash fault=crash workers=8 failed=true

- name: a footnote with several cells is no failed run
  table: |
    fault,role,tps
    none,,9
    crash,leader,
    Note:,measured in May,
    Source: our lab, second floor,
  runs:
    - line-2 | request throughput_per_s=9
    - line-3 scenario=crash-leader fault=crash target_role=leader failed=true

- name: a failed run of a system with a star is no footnote
  table: |
    system,fault,tps
    *pg,none,9
    *pg,crash,
  runs:
    - line-2 database=*pg | request throughput_per_s=9
    - line-3 database=*pg scenario=crash fault=crash failed=true

- name: a failed run is no footnote, whatever its name
  table: |
    system,fault,tps
    apt,none,9
    source,crash,
    *huge,swap,
    source: main,crash,
  runs:
    - line-2 database=apt | request throughput_per_s=9
    - line-3 database=source scenario=crash fault=crash failed=true
    - line-4 database=*huge scenario=swap fault=swap failed=true
    - 'line-5 database=source: main scenario=crash fault=crash failed=true'

- name: a footnote below merged cells is no failed run
  table: |
    system,fault,tps
    pg,none,9
    ,crash,4
    Note:,measured in May,
  runs:
    - line-2 database=pg | request throughput_per_s=9
    - line-3 database=pg scenario=crash fault=crash | request throughput_per_s=4

- name: footnotes are no failed runs, although they share their label or a dash
  table: |
    database,fault,tps
    pg,none,9
    Source: lab A,-,-
    Note: three nodes,-,-
    Note:,measured in May,
    Note:,one trial,
  runs:
    - line-2 database=pg | request throughput_per_s=9

- name: a failed run is no footnote if another run has its name
  table: |
    database,fault,tps
    source: main,none,8
    source: main,swap,
  runs:
    - 'line-2 database=source: main | request throughput_per_s=8'
    - 'line-3 database=source: main scenario=swap fault=swap failed=true'

- name: a failed run with a note of its own is no footnote
  table: |
    comment,fault,tps
    ,none,9
    Note: never came back,crash,
  runs:
    - line-2 | request throughput_per_s=9
    - line-3 scenario=crash fault=crash failed=true

- name: totals of each second are no requests, with --columns none
  table: |
    time_s,ops_per_sec,latency_ms
    0,640,6.2
    1,640,6.2
    2,640,6.2
    3,640,6.2
    4,640,6.2
    5,640,6.2
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=640×6 mean_ms=6.2×6

- name: totals of each second are no requests, with --columns start=time_s
  table: |
    time_s,ops_per_sec,latency_ms
    0,640,6.2
    1,640,6.2
    2,640,6.2
    3,640,6.2
    4,640,6.2
    5,640,6.2
  options: { columns: start=time_s }
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=640×6 mean_ms=6.2×6

- name: totals of each second are no requests, with --columns end=time_s
  table: |
    time_s,ops_per_sec,latency_ms
    0,640,6.2
    1,640,6.2
    2,640,6.2
    3,640,6.2
    4,640,6.2
    5,640,6.2
  options: { columns: end=time_s }
  runs:
    - a | request time_s=0,1,2,3,4 width_s=1×5 throughput_per_s=640×5 mean_ms=6.2×5

- name: a run that its table calls failed has no totals
  table: |
    scenario,success,latency_ms
    healthy,True,20
    no_quorum,False,1
  runs:
    - line-2 | request mean_ms=20
    - line-3 scenario=no_quorum fault=no_quorum failed=true

- name: the writes of a row are its updates, or else its inserts
  table: |
    workload,update_avg,insert_avg
    A,300,
    D,,700
  refusal: "line 2, column update_avg: the unit of 300 is not known"

- name: the writes of a row are its updates, or else its inserts
  table: |
    workload,update_avg,insert_avg
    A,300,
    D,,700
  options: { columns: write_mean=update_avg:us }
  runs:
    - line-2 settings={"workload":"A"} | write mean_ms=0.3
    - line-3 settings={"workload":"D"} | write mean_ms=0.7

- name: means over trials keep their statistic, and the duration of a job is not that of the run
  table: |
    duration_ms,thru_avg_ops_s,p50_mean_ms
    5,40,900
  answers: [ ignore=duration_ms ]
  runs:
    - line-2 | request throughput_per_s=40 p50_ms=900

- name: a chosen number of requests is not averaged away
  table: |
    request_count,tps
    1000,5
    10000,9
  refusal: request_count may be a result, or a parameter that was swept

- name: nested files beside a plain table are not counted again
  folder:
    all.csv: |
      threads,tps
      4,50
    raw.json: '{"threads": 4, "results": {"tps": 50}}'
  options: { fault: none }
  runs:
    - line-2 workers=4 | request throughput_per_s=50

- name: a column that only differs between files can be ambiguous too
  folder:
    a.csv: |
      tps,retries
      9,0
    b.csv: |
      tps,retries
      8,3
  options: { fault: none }
  refusal: some runs differ only in retries

- name: a column that only differs between files can be ambiguous too
  folder:
    a.csv: |
      tps,retries
      9,0
    b.csv: |
      tps,retries
      8,3
  options: { fault: none, columns: parameters=retries }
  runs:
    - a/line-2 settings={"retries":0} | request throughput_per_s=9
    - b/line-2 settings={"retries":3} | request throughput_per_s=8

- name: a sweep gets a question, whether its numbers are round or not
  table: |
    payload,threads,tps
    1460,8,9
    2920,8,8
    4380,8,7
  answers: [ parameters=payload ]
  runs:
    - line-2 workers=8 settings={"payload":1460} | request throughput_per_s=9
    - line-3 workers=8 settings={"payload":2920} | request throughput_per_s=8
    - line-4 workers=8 settings={"payload":4380} | request throughput_per_s=7

- name: a sweep gets a question, whether its numbers are round or not
  table: |
    payload,threads,tps
    1000,8,9
    2000,8,8
    4000,8,7
  answers: [ parameters=payload ]
  runs:
    - line-2 workers=8 settings={"payload":1000} | request throughput_per_s=9
    - line-3 workers=8 settings={"payload":2000} | request throughput_per_s=8
    - line-4 workers=8 settings={"payload":4000} | request throughput_per_s=7

- name: a value that only one run has gets a question
  table: |
    seed,threads,tps
    1,8,7
    1,8,9
    2,8,1
  answers: [ parameters=seed ]
  runs:
    - line-2 workers=8 settings={"seed":1} | request throughput_per_s=7
    - line-3 workers=8 settings={"seed":1} | request throughput_per_s=9
    - line-4 workers=8 settings={"seed":2} | request throughput_per_s=1

- name: a status is obeyed, whatever the numbers
  table: |
    threads,status,tps
    8,ok,900
    8,crashed,0
    8,Timed out,40
  runs:
    - line-2 workers=8 | request throughput_per_s=900
    - line-3 workers=8 failed=true
    - line-4 workers=8 failed=true

- name: an unknown status stops the import
  table: |
    threads,status,tps
    8,ok,900
    8,flaky,40
  refusal: "line 3, column status: expected a status such as ok or failed"

- name: the user names the status of a success
  table: |
    threads,status,tps
    8,0,900
    8,137,40
  options: { values: ok=0 }
  runs:
    - line-2 workers=8 | request throughput_per_s=900
    - line-3 workers=8 failed=true

- name: a row that names a trial and has no result has failed
  table: |
    op,trial,tps
    write,1,90
    write,2,
  runs:
    - line-2 | write throughput_per_s=90
    - line-3 failed=true

- name: failures are counted beside the successes, without a duration
  table: |
    ok_requests,failed_requests,tps
    250,750,100
  runs:
    - line-2 | request throughput_per_s=100 failed_per_s=300

- name: failures are counted beside all requests, without a duration
  table: |
    tps,total_requests,errors
    100,1000,750
  runs:
    - line-2 | request throughput_per_s=100 failed_per_s=300

- name: a percentage of failures gives their rate
  table: |
    tps,Error %
    100,75.00%
  runs:
    - line-2 | request throughput_per_s=100 failed_per_s=300

- name: an error rate has no unit
  table: |
    tps,error_rate
    100,0.75
  answers: [ failed_fraction=error_rate ]
  runs:
    - line-2 | request throughput_per_s=100 failed_per_s=300

- name: a count of failures alone needs a duration
  table: |
    tps,errors
    100,120
  answers: [ seconds=60s ]
  runs:
    - line-2 | request seconds=60 throughput_per_s=100 failed_per_s=2

- name: a stated duration gives the rate of failures
  table: |
    tps,errors
    100,120
  options: { duration: 60 }
  runs:
    - line-2 | request seconds=60 throughput_per_s=100 failed_per_s=2

- name: failures of all requests stay beside the reads and writes
  table: |
    seconds,tps,read_tps,write_tps,errors
    10,40,30,10,50
  runs:
    - line-2 | request seconds=10 throughput_per_s=40 failed_per_s=5 | read seconds=10 throughput_per_s=30 | write seconds=10 throughput_per_s=10

- name: operation types under another heading get a question
  table: |
    type,tps
    read,30
    write,10
  answers: [ kind=type ]
  runs:
    - line-2 | read throughput_per_s=30 | write throughput_per_s=10

- name: a title with a comma is no header
  table: |
    Failover test, March
    time_s,ops_per_sec
    0,9
    1,8
    2,7
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=9,8,7

- name: numbers may be typed with both decimal marks
  table: |
    threads;tps;mean_ms
    1;90,5;1.5
  runs:
    - line-2 workers=1 | request throughput_per_s=90.5 mean_ms=1.5

- name: a number that may mean thousands stops the import
  table: |
    threads;tps
    1;1.234
  refusal: "line 2, column tps: 1.234 may mean thousands or decimals"

- name: errors that never fall may be a running total
  table: |
    t,ok,errors
    0,9,0
    1,0,5
    2,0,12
    3,9,12
  answers: [ cumulative_errors=errors ]
  runs:
    - a | request time_s=0,1,2,3 width_s=1×4 throughput_per_s=9,0,0,9 failed_per_s=NaN,5,7,0

- name: "13 Nov 2026 10:00:00 is a clock"
  table: |
    time,tps
    13 Nov 2026 10:00:00,100
    13 Nov 2026 10:00:01,120
    13 Nov 2026 10:00:02,0
    13 Nov 2026 10:00:03,80
  runs:
    - a | request time_s=0,1,2,3 width_s=1×4 throughput_per_s=100,120,0,80

- name: "Fri Nov 13 10:00:00 UTC 2026 is a clock"
  table: |
    time,tps
    Fri Nov 13 10:00:00 UTC 2026,100
    Fri Nov 13 10:00:01 UTC 2026,120
    Fri Nov 13 10:00:02 UTC 2026,0
    Fri Nov 13 10:00:03 UTC 2026,80
  runs:
    - a | request time_s=0,1,2,3 width_s=1×4 throughput_per_s=100,120,0,80

- name: "13/Nov/2026:10:00:00 +0000 is a clock"
  table: |
    time,tps
    13/Nov/2026:10:00:00 +0000,100
    13/Nov/2026:10:00:01 +0000,120
    13/Nov/2026:10:00:02 +0000,0
    13/Nov/2026:10:00:03 +0000,80
  runs:
    - a | request time_s=0,1,2,3 width_s=1×4 throughput_per_s=100,120,0,80

- name: the serial dates of a spreadsheet are neither seconds nor trials
  table: |
    time,tps
    46339.50000000,100
    46339.50001157,107
    46339.50002315,103
    46339.50003472,110
    46339.50004630,106
    46339.50005787,102
    46339.50006944,109
    46339.50008102,105
    46339.50009259,101
    46339.50010417,108
    46339.50011574,104
    46339.50012731,100
  refusal: "If it counts days, as a spreadsheet does"

- name: a version or a list says nothing about the decimal mark
  table: |
    threads,tps,p99_ms,version,cpus
    4,90,3.125,3.5.12,"0,1"
  runs:
    - line-2 workers=4 | request throughput_per_s=90 p99_ms=3.125

- name: trials that are numbered through the table keep their parameter
  table: |
    mode,trial,tps
    sync,1,100
    sync,2,101
    async,3,170
    async,4,171
  runs:
    - line-2 settings={"mode":"sync"} | request throughput_per_s=100
    - line-3 settings={"mode":"sync"} | request throughput_per_s=101
    - line-4 settings={"mode":"async"} | request throughput_per_s=170
    - line-5 settings={"mode":"async"} | request throughput_per_s=171

- name: a payload beside one numbering may be a parameter
  table: |
    payload,trial,tps
    1460,1,100
    2920,2,70
  answers: [ parameters=payload ]
  runs:
    - line-2 settings={"payload":1460} | request throughput_per_s=100
    - line-3 settings={"payload":2920} | request throughput_per_s=70

- name: a host for each trial may be no parameter
  table: |
    host,trial,tps
    a,1,100
    b,2,101
  answers: [ parameters=none ]
  runs:
    - line-2 | request throughput_per_s=100
    - line-3 | request throughput_per_s=101

- name: update_ratio is no date or row number
  table: |
    update_ratio,tps
    0.1,100
    0.1,101
    0.5,170
    0.5,171
  runs:
    - line-2 settings={"update_ratio":0.1} | request throughput_per_s=100
    - line-3 settings={"update_ratio":0.1} | request throughput_per_s=101
    - line-4 settings={"update_ratio":0.5} | request throughput_per_s=170
    - line-5 settings={"update_ratio":0.5} | request throughput_per_s=171

- name: memory is no date or row number
  table: |
    memory,tps
    1073741824,100
    1073741824,101
    2147483648,170
    2147483648,171
  runs:
    - line-2 settings={"memory":1073741824} | request throughput_per_s=100
    - line-3 settings={"memory":1073741824} | request throughput_per_s=101
    - line-4 settings={"memory":2147483648} | request throughput_per_s=170
    - line-5 settings={"memory":2147483648} | request throughput_per_s=171

- name: index is no date or row number
  table: |
    index,tps
    btree,100
    btree,101
    hash,170
    hash,171
  runs:
    - line-2 settings={"index":"btree"} | request throughput_per_s=100
    - line-3 settings={"index":"btree"} | request throughput_per_s=101
    - line-4 settings={"index":"hash"} | request throughput_per_s=170
    - line-5 settings={"index":"hash"} | request throughput_per_s=171

- name: time is no date or row number
  table: |
    time,tps
    30,100
    30,101
    60,170
    60,171
  runs:
    - line-2 settings={"time":30} | request throughput_per_s=100
    - line-3 settings={"time":30} | request throughput_per_s=101
    - line-4 settings={"time":60} | request throughput_per_s=170
    - line-5 settings={"time":60} | request throughput_per_s=171

- name: a percentage of failures may have been injected
  table: |
    failure_pct,tps
    0,100
    0,101
    10,170
    10,171
  answers: [ parameters=failure_pct ]
  runs:
    - line-2 settings={"failure_pct":0} | request throughput_per_s=100
    - line-3 settings={"failure_pct":0} | request throughput_per_s=101
    - line-4 settings={"failure_pct":10} | request throughput_per_s=170
    - line-5 settings={"failure_pct":10} | request throughput_per_s=171

- name: a repeated number of requests may be a parameter
  table: |
    tps,requests
    100,1000
    101,1000
    170,5000
    171,5000
  answers: [ parameters=requests ]
  runs:
    - line-2 settings={"requests":1000} | request throughput_per_s=100
    - line-3 settings={"requests":1000} | request throughput_per_s=101
    - line-4 settings={"requests":5000} | request throughput_per_s=170
    - line-5 settings={"requests":5000} | request throughput_per_s=171

- name: a count beside the requests may not be their successes
  table: |
    threads,requests,count,tps
    4,100000,3,100
  answers: [ ignore=count ]
  runs:
    - line-2 workers=4 | request throughput_per_s=100

- name: a fraction may be written as a percentage
  table: |
    threads,tps,error_ratio
    4,900,10%
  runs:
    - line-2 workers=4 | request throughput_per_s=900 failed_per_s=100

- name: a percentage is no count of errors
  table: |
    threads,seconds,tps,errors
    4,60,900,10%
  refusal: "column errors: expected a number"

- name: the file of one run may say that it failed
  folder:
    run1.json: "{\"threads\":4,\"tps\":100,\"status\":\"ok\"}"
    run2.json: "{\"threads\":4,\"tps\":0,\"status\":\"crashed\"}"
    run3.json: "{\"threads\":4,\"tps\":null,\"status\":\"timeout\"}"
  options: { fault: none }
  runs:
    - run1/line-1 workers=4 | request throughput_per_s=100
    - run2/line-1 workers=4 failed=true
    - run3/line-1 workers=4 failed=true

- name: each row may have a quote without a partner
  table: |
    disk,threads,tps
    2.5" ssd,4,100
  runs:
    - line-2 workers=4 | request throughput_per_s=100

- name: a series has its percentage of failures
  table: |
    t,tps,error_pct
    0,100,0
    1,40,60
    2,100,0
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=100,40,100 failed_per_s=0,60,0

- name: a clock may be at -1
  table: |
    t,tps
    -1,100
    0,40
    1,90
  runs:
    - a | request time_s=0,1,2 width_s=1×3 throughput_per_s=100,40,90

- name: a clock may have minutes
  table: |
    minute,tps
    0,100
    1,40
    2,90
  runs:
    - a | request time_s=0,60,120 width_s=60×3 throughput_per_s=100,40,90

- name: a parameter of a series may stand last
  table: |
    t,tps,batch
    0,100,1
    1,40,1
    2,90,1
    0,200,5
    1,80,5
    2,190,5
  runs:
    - batch-1 settings={"batch":1} | request time_s=0,1,2 width_s=1×3 throughput_per_s=100,40,90
    - batch-5 settings={"batch":5} | request time_s=0,1,2 width_s=1×3 throughput_per_s=200,80,190

- name: a system may be the baseline of the others
  table: |
    system,tps
    Alpha,1000
    Beta,500
  options: { values: baseline=Alpha }
  runs:
    - line-2 | request throughput_per_s=1000
    - line-3 scenario=Beta fault=Beta | request throughput_per_s=500

- name: an outage that repeats beside one baseline may have been injected
  table: |
    fault,outage_s,tps
    none,,1000
    pause,0.2,842
    pause,0.2,848
    pause,1.2,744
    pause,1.2,755
  refusal: "it was chosen: --columns parameters=outage_s"

- name: naming a count does not say that it leaves out the failures
  table: &all-requests |
    t,requests,errors
    0,990,0
    1,1010,0
    2,1000,1000
    3,1005,1005
    4,995,0
    5,1000,0
  options: { columns: "count=requests" }
  refusal: If so, add --columns attempted=requests

- name: the failures are subtracted from all requests
  table: *all-requests
  answers: [ attempted=requests ]
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=990,1010,0,0,995,1000 failed_per_s=0,0,1000,1005,0,0

- name: the error rate of a series has no unit
  table: |
    t,tps,error_rate
    0,100,0
    1,101,0
    2,50,0.5
    3,100,0
    4,102,0
    5,100,0
  answers: [ failed_fraction=error_rate ]
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,101,50,100,102,100 failed_per_s=0,0,50,0,0,0

- name: the only latency of a series has no unit
  table: |
    t,tps,latency
    0,100,5
    1,101,6
    2,99,5000
    3,100,5
    4,102,6
    5,100,5
  answers: [ "mean=latency:ms" ]
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,101,99,100,102,100 mean_ms=5,6,5000,5,6,5

- name: a run in which every request failed has no throughput of successes
  table: |
    tps,Error %
    529,100.00%
  refusal: every request failed, so tps seems to include the failures

- name: a word after the results that splits trials unevenly may be a result
  table: |
    tps,leader
    986,n2
    997,n1
    998,n2
  answers: [ parameters=none ]
  runs:
    - line-2 | request throughput_per_s=986
    - line-3 | request throughput_per_s=997
    - line-4 | request throughput_per_s=998

- name: a seed for each run may be no parameter
  table: |
    fault,seed,tps
    none,11,975
    none,22,970
    hog,11,507
    hog,22,474
  refusal: some runs differ only in seed

- name: a word after the results is not averaged away where one numbering goes through the table
  table: |
    trial,tps,mode
    1,1000,async
    2,1010,async
    3,500,sync
  refusal: some runs differ only in mode

- name: one latency of a series has a unit, and another has none
  table: |
    t,tps,p50_ms,p99
    0,100,5,8
    1,101,6,8
    2,99,5,9000
    3,100,5,9
    4,102,6,8
    5,100,5,8
  refusal: p99 has no unit

- name: words after the results that each occur once are not averaged away
  table: |
    trial,tps,mode
    1,1000,async
    2,700,batch
    3,500,sync
  refusal: some runs differ only in mode

- name: a single word after the results, among empty cells, is not averaged away
  table: |
    trial,tps,mode
    1,1000,
    2,1010,
    3,500,sync
  refusal: some runs differ only in mode

- name: a latency without a unit needs no answer if the same statistic has one
  table: |
    t,tps,latency_ms,mean
    0,100,5,7
    1,101,5,7
    2,100,5,7
    3,101,5,7
    4,100,5,7
    5,101,5,7
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,101,100,101,100,101 mean_ms=5×6

- name: naming the latency of the writes keeps that of all requests
  table: |
    t,tps,p99_ms,write_p99
    0,100,5,7
    1,101,5,7
    2,100,5,7
    3,101,5,7
    4,100,5,7
    5,101,5,7
  options: { columns: 'write_p99=write_p99:ms' }
  runs:
    - a | request time_s=0,1,2,3,4,5 width_s=1×6 throughput_per_s=100,101,100,101,100,101 p99_ms=5×6
