# The memory limits need swap: npm run setup -- --swap 512
scenarios:
  - scenarios/baseline.yml
  - scenarios/slow-cpu-leader.yml
  - scenarios/slow-cpu-follower.yml
  - scenarios/memory-leader.yml
  - scenarios/memory-follower.yml
  - scenarios/crash-follower.yml
  - 2022/crash-leader
duration: 9
trials: 6
name: '2022'
out: data/2022-captures
