# A correction misses an overwritten version, which does not look ahead to the member that remembers it.
name: displaced-at-a-clock-still-ahead
seed: 318414074
duration: 2762s
cluster:
  members: 5
  stores: n1
faults:
  - {at: 2s, for: 175s, set-clock: {who: n2, by: 296s}}
  - {at: 15s, for: 40s, set-clock: {who: n3, by: 1219s}}
  - {at: 18s, for: 81s, set-clock: {who: n4, by: 1500s}}
  - {at: 20s, for: 133s, set-clock: {who: n1, by: 1500s}}
  - {at: 25s, for: 31s, leave: n2}
  - {at: 54s, for: 92s, set-clock: {who: n0, by: 1500s}}
  - {at: 78s, for: 54s, crash: n4}
  - {at: 162s, for: 7s, restore: {who: n1, copied-at: 143s}}
workload:
  shared-data: {writes: 100}
  until: 262s
expect:
  agreement: within 2376s
