# Every transmission of n0's refutation is lost, and so is push/pull. The verdict is taken back after the loss has ended.
name: refutation-is-lost-every-time
seed: 1
duration: 200s
cluster:
  members: 2
config:
  suspicionMaxMult: 1
faults:
  - {at: 1s, network: {loss: 69 %}, for: 60s}
expect:
  agreement: within 120s
