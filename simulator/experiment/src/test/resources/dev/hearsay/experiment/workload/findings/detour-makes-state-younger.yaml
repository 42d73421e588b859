# the older state has not survived a split
name: detour-makes-state-younger
seed: 1301341025
duration: 1210s
cluster:
  members: 3
  start: join
  zones: {a: 2, b: 1}
  stores: n0..n0
  uptime: 300d
faults:
  - {at: 156s, for: 1791ms, pause: n1}
  - {at: 156716ms, for: 123s, partition: {between: n1}}
  - {at: 164126ms, for: 8669ms, crash: n1}
  - {at: 261266ms, for: 41s, cut-link: {between: n0, and: n1}}
workload:
  partitions: {bystander: false, close-first: false, count: 64, every: 657ms, merge: false, own-executor: true, service: true,
    state-bytes: 8}
  until: 333s
expect:
  agreement: within 876s
