# A restamped deletion must stay above the versions that its predecessors replaced.
name: restamped-over-three-writers
seed: 792389056
duration: 1223s
cluster:
  members: 3
  stores: n0..n2
faults:
  - {at: 36s, for: 10s, set-clock: {who: n0..n2, by: 70s}}
  - {at: 53s, for: 3s, restore: {who: n1, copied-at: 39s}}
workload:
  shared-data: {writes: 100}
  until: 153s
expect:
  agreement: within 946s
