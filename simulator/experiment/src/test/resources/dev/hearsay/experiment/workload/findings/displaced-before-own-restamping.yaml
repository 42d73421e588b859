# A write loses to a concurrent one, both clocks are set back, and the winner is restamped first.
name: displaced-before-own-restamping
seed: 524577787
duration: 2000s
cluster:
  members: 5
  stores: all
faults:
  - {at: 46s, for: 151s, crash: n4}
  - {at: 79s, for: 108s, set-clock: {who: n0..n3, by: -600s}}
  - {at: 82s, for: 2s, crash: n0..n3}
  - {at: 159s, for: 38s, crash: n2}
workload:
  shared-data: {writes: 200}
  until: 249s
expect:
  agreement: within 876s
