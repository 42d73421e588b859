# A later process restamps a write. Only its store shows that another clock was ahead too.
name: stored-write-restamped-below-its-predecessor
seed: 1
duration: 1412s
cluster: {members: 3, stores: n0..n1}
faults:
  - {at: 16s, for: 196s, set-clock: {who: n0, by: 600s}}
  - {at: 40s, for: 13s, set-clock: {who: n1, by: 600s}}
  - {at: 28s, for: 175s, set-clock: {who: n2, by: 129s}}
  - {at: 95s, for: 10s, restore: {who: n0, copied-at: 89s}}
workload:
  shared-data: {writes: 1500}
  until: 187s
