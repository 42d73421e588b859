# a calm cache has lost a row that nobody changed
# Demands: CACHE_HITS from 282s
name: restored-cache-clears
seed: 1
duration: 400s
cluster: {members: 3, stores: all}
faults:
  - {at: 113s, for: 163s, crash: n2}
  - {at: 241s, for: 757ms, restore: {who: n1, copied-at: 74s}}
workload:
  cache: {max-staleness-seconds: 2}
  until: 307s
