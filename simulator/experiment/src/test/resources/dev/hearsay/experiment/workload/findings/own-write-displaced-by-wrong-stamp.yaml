# A process that started with a wrong clock keeps its write when the one that displaced it is corrected.
name: own-write-displaced-by-wrong-stamp
seed: 2
duration: 1542s
cluster:
  members: 5
  stores: n1
faults:
  - {at: 31s, for: 180s, set-clock: {who: n0, by: 284s}}
  - {at: 54s, for: 130s, set-clock: {who: n4, by: 139s}}
  - {at: 100s, for: 36s, crash: n3}
  - {at: 105s, for: 46s, crash: n4}
  - {at: 148s, for: 10s, restore: {who: n1, copied-at: 50s}}
workload:
  shared-data: {writes: 100}
  until: 242s
expect:
  agreement: within 876s
