# a calm cache has lost a row that nobody changed
# Demands: CACHE_HITS from 70s
name: clock-leap-clears-cache
seed: 1230043505
duration: 969s
cluster:
  members: 2
faults:
  - {at: 1s, crash: n1}
  - {at: 58s, for: 3s, set-clock: {who: n0, by: 3617s}}
workload:
  cache: {regroup: false}
  until: 92s
expect:
  agreement: within 876s
