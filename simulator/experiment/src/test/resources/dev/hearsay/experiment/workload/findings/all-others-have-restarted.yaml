# A member that suspects all others meets their next processes, which answer it but do not know it.
name: all-others-have-restarted
seed: 2
duration: 1091s
cluster:
  members: 3
  uptime: 300d
faults:
  - {at: 174449ms, for: 2s, partition: {between: n2}}
  - {at: 176s, for: 1ms, leave: n0..n1}
  - {at: 210s, for: 3s, cut-link: {between: n2, and: n1}}
expect:
  agreement: within 876s
