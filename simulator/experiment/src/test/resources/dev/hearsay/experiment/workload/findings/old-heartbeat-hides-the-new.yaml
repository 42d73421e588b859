# n3 has a heartbeat that n0 wrote with its clock ahead. It outranks those of n0's next process, so n3 must not trust its cache.
name: old-heartbeat-hides-the-new
seed: 1540861211
duration: 2245s
cluster:
  members: 4
  start: join
  stores: n0..n0
  uptime: 300d
faults:
  - {at: 334ms, for: 3016ms, crash: n2..n3}
  - {at: 2656ms, for: 15s, set-clock: {who: n3, by: 944s}}
  - {at: 3594ms, for: 241ms, leave: n1}
  - {at: 7006ms, for: 2018ms, set-clock: {who: n0, by: 106s}}
  - {at: 7146ms, for: 128ms, crash: all}
  - {at: 10031ms, for: 104s, set-clock: {who: n3, by: 56s}}
  - {at: 14291ms, for: 13930ms, leave: n0..n2}
  - {at: 158031ms, for: 73s, full-restart: {leave: true, apart: 85ms}}
workload:
  cache: {close-first: false, every: 727ms, max-staleness-seconds: 5, regroup: false}
  until: 262s
expect:
  agreement: within 876s
