# An instance that was listed as failed caches again as soon as the collectors say so.
# Demands: CACHE_HITS from 34s
name: withdrawn-verdict-bypasses-cache
seed: 1851113285
duration: 936s
cluster:
  members: 7
  start: join
  zones: {a: 2, b: 3, c: 2}
  uptime: 300d
faults:
  - {at: 21s, for: 7427ms, block: n6}
workload:
  cache: {close-first: true, every: 1163ms, max-staleness-seconds: 10, regroup: false}
  until: 59s
expect:
  agreement: within 876s
