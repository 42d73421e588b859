# A store is copied while its clock is ahead. Its restore must not undo a later deletion.
name: deletion-against-old-store
seed: 570863017
duration: 1248s
cluster:
  members: 2
  stores: n1
faults:
  - {at: 1s, for: 150s, set-clock: {who: n1, by: 139s}}
  - {at: 200s, for: 1s, restore: {who: n1, copied-at: 118s}}
workload:
  shared-data: {writes: 100}
  until: 232s
expect:
  agreement: within 876s
