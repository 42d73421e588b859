# The correction of an earlier process's write ranked a later write below its predecessor.
name: stored-write-covers-later-one
seed: 34131499
duration: 2802s
cluster:
  members: 3
  stores: n1
faults:
  - {at: 12s, for: 185s, set-clock: {who: n1, by: 1500s}}
  - {at: 20s, for: 79s, set-clock: {who: n2, by: 1241s}}
  - {at: 104s, for: 50s, leave: n1}
  - {at: 202s, for: 6s, restore: {who: n1, copied-at: 145s}}
workload:
  shared-data: {writes: 100}
  until: 302s
expect:
  agreement: within 2376s
