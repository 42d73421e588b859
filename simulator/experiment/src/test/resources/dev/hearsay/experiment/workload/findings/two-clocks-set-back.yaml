# A version that is still ahead must not give way to its own predecessor.
name: two-clocks-set-back
seed: 2
duration: 1085s
cluster:
  members: 3
faults:
  - {at: 1s, for: 76s, set-clock: {who: n0..n1, by: 100s}}
workload:
  shared-data: {writes: 5}
  until: 108s
expect:
  agreement: within 876s
