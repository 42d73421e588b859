# A member whose clock is ahead deletes a version that has a floor, and restamps the deletion.
name: restamped-below-a-floor
seed: 1056506478
duration: 2000s
cluster: {members: 4, stores: n0..n1}
faults:
  - {at: 20s, for: 118s, set-clock: {who: n0, by: 600s}}
  - {at: 37s, for: 15s, set-clock: {who: n1, by: 600s}}
  - {at: 26s, for: 185s, set-clock: {who: n2, by: 600s}}
  - {at: 37s, for: 46s, set-clock: {who: n3, by: 600s}}
  - {at: 54s, for: 10s, restore: {who: n1, copied-at: 49s}}
workload:
  shared-data: {writes: 100}
  until: 154s
