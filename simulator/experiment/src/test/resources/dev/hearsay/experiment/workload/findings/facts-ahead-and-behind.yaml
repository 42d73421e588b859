# A member keeps facts that were stamped ahead, and their member restarts with its clock behind.
name: facts-ahead-and-behind
seed: 2
duration: 4567s
cluster:
  members: 5
  start: join
  stores: all
  uptime: 300d
network:
  bandwidth: 1453 kB/s
faults:
  - {at: 1518ms, for: 135s, set-clock: {who: n4, by: 864s}}
  - {at: 13848ms, for: 36888ms, leave: all}
  - {at: 95216ms, for: 119s, power-off: n0..n3}
  - {at: 215468ms, for: 23s, set-clock: {who: n2, by: 1909s}}
  - {at: 218934ms, for: 1425ms, leave: all}
  - {at: 222138ms, for: 69s, set-clock: {who: n4, by: -595s}}
  - {at: 241130ms, for: 5145ms, leave: n4}
workload:
  cache: {close-first: false, every: 349ms, max-staleness-seconds: 5, regroup: true}
  until: 322s
expect:
  agreement: within 876s
