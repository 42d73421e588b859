# Two members restamp writes to one key, which must keep their order.
name: two-writers-restamp
seed: 173770830
duration: 1274s
cluster:
  members: 2
faults:
  - {at: 1s, for: 165s, set-clock: {who: n0..n1, by: 200s}}
workload:
  shared-data: {writes: 100}
  until: 197s
expect:
  agreement: within 876s
