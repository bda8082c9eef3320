# Does a slow follower cost throughput? Run: npm run reproduce -- slow-follower.yml
systems: [mongodb-majority.ts]
kind: write
workers: 32
write_curve: []
client: { keys: 1000, zipf: 0.99, value_bytes: 1000 }
faults: [{ kind: cpu-limit, target: follower, severity: 0.05 }]
write_seconds: 15
trials: 5
crash: false
