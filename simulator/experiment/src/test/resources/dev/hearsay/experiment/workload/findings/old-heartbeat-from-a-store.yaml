# A restored store brought back an old heartbeat with a stamp that was ahead, and the cache gave up on its sender early.
name: old-heartbeat-from-a-store
seed: 853353559
duration: 1278s
cluster:
  members: 7
  start: join
  stores: n0..n4
  uptime: 300d
network:
  latency: 5ms..30ms
faults:
  - {at: 81s, for: 21s, set-clock: {who: n0..n6, by: 115s}}
  - {at: 115s, for: 56711ms, restore: {who: n0, copied-at: 96120ms}}
  - {at: 82676ms, for: 159ms, leave: n0}
  - {at: 127s, for: 128s, partition: {between: n4}}
workload:
  cache: {close-first: false, every: 1223ms, max-staleness-seconds: 2, regroup: false}
  until: 286s
expect:
  agreement: within 876s
