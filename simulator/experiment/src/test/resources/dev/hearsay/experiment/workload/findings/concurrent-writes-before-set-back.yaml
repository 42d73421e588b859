# Two members write a key at once, and both clocks are set back. The write that lost must stay gone.
name: concurrent-writes-before-set-back
seed: 627603395
duration: 2900s
cluster:
  members: 5
  stores: all
faults:
  - {at: 70s, for: 198s, crash: n2..n4}
  - {at: 86s, for: 40s, set-clock: {who: n0..n1, by: -1500s}}
  - {at: 88s, for: 2s, crash: n0..n1}
  - {at: 116s, for: 36s, crash: n0}
workload:
  shared-data: {writes: 200}
  until: 132s
expect:
  agreement: within 876s
