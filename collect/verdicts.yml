# Checks consistency under every fault. A busy machine does not affect the verdicts, so with --part, several parts may run side by side.
scenarios: []
every-fault: true
workloads: [registers, lists]
rate: 100
within: 10
trials: 3
releases: [bookworm, trixie, sid]
name: verdicts
out: data/verdicts-campaign
