# A member that had never seen a writer took its old version for a new write.
name: origin-never-seen
seed: 608894574
duration: 1415s
cluster:
  members: 3
  stores: n0..n1
faults:
  - {at: 27s, for: 32s, crash: n2}
  - {at: 36s, for: 134s, set-clock: {who: n0..n2, by: 139s}}
  - {at: 55s, for: 46s, partition: {between: n2}}
  - {at: 72s, for: 55s, leave: n1}
  - {at: 176s, for: 5s, restore: {who: n1, copied-at: 59s}}
workload:
  shared-data: {writes: 30}
  until: 276s
expect:
  agreement: within 1015s
