# a calm cache has lost a row that nobody changed
# Demands: CACHE_HITS from 210s
name: lone-restarted-cache-clears
seed: 2086748458
duration: 1186s
cluster:
  members: 4
  start: join
  stores: all
  uptime: 300d
faults:
  - {at: 70s, for: 12s, partition: {between: n1}}
  - {at: 73096ms, for: 2018ms, leave: n1}
  - {at: 78400ms, for: 49s, full-restart: {leave: true, apart: 2ms, empty: n0..n2, first: n0..n2}}
  - {at: 128088ms, for: 943ms, leave: n1}
  - {at: 128088ms, for: 75s, replace: n0..n1}
  - {at: 230088ms, for: 48s, set-clock: {who: n2, by: -1s}}
workload:
  cache: {close-first: true, every: 144ms, max-staleness-seconds: 5, regroup: true}
  leases: {hold: 1418ms, max_term_seconds: 30, strays: 1, voters: 5}
  until: 309s
expect:
  agreement: within 876s
