# A member that outlives all others gives each of them up, and accepts their successors.
name: verdicts-of-a-lone-survivor
seed: 2042038923
duration: 1039s
cluster:
  members: 7
  start: join
  uptime: 1m
network:
  bandwidth: 357 kB/s
faults:
  - {at: 127717ms, for: 621ms, full-restart: {leave: false, apart: 50ms}}
  - {at: 131151ms, for: 318ms, replace: n0..n5}
workload:
  services: {announced-restarts: 50 %, every: 5492ms, instances: 10}
  topics: {every: 431ms, max-bytes: 100000, resubscribe-every: 13580ms, topics: 1}
  until: 162s
expect:
  agreement: within 876s
