# The image is the toolkit's own, because it has Node. The shell's DEFECT chooses the defect.
x-node: &node
  image: dqlite-reliability/driver:trixie
  volumes: [./server.mjs:/server.mjs:ro]
  stop_signal: SIGKILL
services:
  first: { <<: *node, command: "node /server.mjs first second ${DEFECT}" }
  second: { <<: *node, command: "node /server.mjs second first ${DEFECT}" }
