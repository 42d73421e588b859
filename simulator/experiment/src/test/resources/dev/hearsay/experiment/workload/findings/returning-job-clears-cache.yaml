# A short job keeps returning under one name, and calm caches keep their rows.
# Demands: CACHE_HITS from 508s
name: returning-job-clears-cache
seed: 38987755
duration: 1409s
cluster:
  members: 4
  start: join
  stores: all
  uptime: 1m
network:
  latency: 5ms..30ms
faults:
  - {at: 338655ms, leave: n1}
  - {at: 356781ms, for: 67ms, job: n1, every: 36224ms, times: 5}
workload:
  cache: {close-first: false, every: 891ms, max-staleness-seconds: 5, regroup: false}
  until: 532s
expect:
  agreement: within 876s
