# The link between n0 and n2 is cut while both damp n1. Their refutations have no other way than through n1.
name: only-a-damped-member-connects
seed: 297931471
duration: 460s
cluster:
  members: 3
  start: join
  stores: n0..n1
  uptime: 300d
network:
  latency: 2ms
faults:
  - {at: 167871ms, for: 32667ms, pause: n1, every: 34776ms, times: 5}
  - {at: 183233ms, for: 1428ms, crash: n0}
  - {at: 183233ms, for: 1428ms, crash: n2}
  - {at: 372642ms, for: 77s, cut-link: {between: n2, and: n0}}
