# a calm cache has lost a row that nobody changed
# Demands: CACHE_HITS from 137s
name: older-store-clears-cache
seed: 1
duration: 400s
cluster:
  members: 3
  stores: all
faults:
  - {at: 20s, crash: n0}
  - {at: 21s, for: 110s, crash: n2}
  - {at: 21s, for: 100s, restore: {who: n1, copied-at: 10s}}
workload:
  cache: {regroup: false}
  until: 200s
