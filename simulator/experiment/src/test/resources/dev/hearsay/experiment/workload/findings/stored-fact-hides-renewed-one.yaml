# A stored fact that is stamped ahead must not hide the one that its member has stated since.
name: stored-fact-hides-renewed-one
seed: 1692593514
duration: 1531s
cluster:
  members: 2
  stores: all
  uptime: 1m
network:
  bandwidth: 1258 kB/s
faults:
  - {at: 769ms, for: 22s, set-clock: {who: n0..n1, by: 532s}}
  - {at: 5296ms, for: 2876ms, leave: all}
  - {at: 8249ms, for: 83s, leave: n0}
workload:
  cache: {close-first: true, every: 117ms, max-staleness-seconds: 5, regroup: true}
  until: 122s
expect:
  agreement: within 876s
