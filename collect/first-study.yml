# A first picture in about three minutes: npm run reproduce -- collect/first-study.yml
title: dqlite with a slow leader or follower
kind: read
faults: [cpu-limit:0.1, network-delay:10]
curve: [1, 2, 4, 16]
client: { keys: 1000 }
read_seconds: 15
crash: false
