# The runs of `npm run compare`: each block has every scenario once with build A and once with build B.
# `npm run bench -- compare` shows how small a difference this number of blocks can detect.
scenarios: [reference/baseline, baseline-closed, crash-leader, shutdown-leader, cpu-limit-leader, crash-restart-follower,
  network-delay-follower]
hardest: true
# Both builds get the same load, about half of the capacity of a small machine.
rate: 200
within: 16
trials: 9
