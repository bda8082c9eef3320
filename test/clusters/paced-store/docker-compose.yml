# The image is the toolkit's own, because it has Node.
x-node: &node
  image: dqlite-reliability/driver:trixie
  command: node /server.mjs
  volumes: [./server.mjs:/server.mjs:ro]
  stop_signal: SIGKILL
services:
  first: *node
  second: *node
