services:
  nats1: { volumes: ["./sync.conf:/nats.conf:ro"] }
  nats2: { volumes: ["./sync.conf:/nats.conf:ro"] }
  nats3: { volumes: ["./sync.conf:/nats.conf:ro"] }
