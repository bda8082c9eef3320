# To measure this study again: npm run reproduce -- study.yml
systems: [ dqlite ]
nodes: { flush_ms: 1 }
trials: 20
cpus: 2
workers: 9
client: { keys: 10000, value_bytes: 1024 }
curve: [ 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16 ]
write_curve: [ 1, 4, 16 ]
faults: [ cpu-contention:3, cpu-limit:0.1, memory-limit:50%, network-delay:10, crash ]
read_seconds: 48
write_seconds: 6
dqlite: { write_curve: [ 1 ], read_faults: [ cpu-contention:1, cpu-contention:2, memory-limit:75% ] }
crash: { trials: 3, workers: 8, client: { keys: 10, value_bytes: 0, mix: { read: 0.975, write: 0.025 } } }
