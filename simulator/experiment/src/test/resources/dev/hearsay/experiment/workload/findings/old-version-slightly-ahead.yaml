# After a restore, an old version from a clock that was slightly ahead was taken for a new write.
name: old-version-slightly-ahead
seed: 599873212
duration: 1305s
cluster:
  members: 3
  stores: n0..n2
faults:
  - {at: 19s, for: 44s, set-clock: {who: n1, by: 139s}}
  - {at: 30s, for: 194s, set-clock: {who: n2, by: 27s}}
  - {at: 36s, for: 172s, set-clock: {who: n0, by: 139s}}
  - {at: 66s, for: 3s, restore: {who: n1, copied-at: 58s}}
workload:
  shared-data: {writes: 100}
  until: 166s
expect:
  agreement: within 1015s
