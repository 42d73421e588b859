# a calm cache has lost a row that nobody changed
# n1 and n2 meet at 103s, in the first round of seeds that begins after the split.
# Demands: CACHE_HITS from 105s
name: healed-split-clears-cache
seed: 1479996516
duration: 998s
cluster:
  members: 3
  stores: all
faults:
  - {at: 1ms, for: 90s, partition: {between: n1}}
  - {at: 1s, for: 1s, leave: all}
  - {at: 10s, crash: n0}
workload:
  cache: {regroup: false}
  until: 121s
expect:
  agreement: within 876s
