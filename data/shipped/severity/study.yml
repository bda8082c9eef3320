# To measure this study again: npm run reproduce -- study.yml
title: "Write throughput against fault severity"
systems: [ dqlite, etcd, etcd-leader ]
trials: 3
cpus: 2
workers: 9
client: { keys: 10000, value_bytes: 1024 }
kind: write
curve: []
write_curve: []
faults: [ cpu-limit:0.2, cpu-limit:0.1, cpu-limit:0.02, network-delay:0.001, network-delay:10, network-delay:100, network-delay:2000 ]
read_seconds: 48
write_seconds: 6
dqlite: { write_curve: [], read_faults: [] }
crash: { trials: 1, workers: 8, client: { keys: 10000, value_bytes: 1024, rate: 1000, mix: { read: 0.975, write: 0.025 } } }
