# One seed is leaving, and the other is listed at its former address.
name: seed-listed-at-old-address
seed: 2
duration: 48742s
cluster:
  members: 3
  start: join
  stores: n0..n1
  uptime: 1m
config:
  protocolPeriod: 60s
  gossipInterval: 30s
  pushPullInterval: 600s
  reconnectInterval: 600s
  leaveTimeout: 300s
  state: {exchange: 60s}
faults:
  - {at: 3012213ms, for: 143ms, crash: all}
  - {at: 32362018ms, for: 3040ms, full-restart: {leave: true, apart: 79ms, empty: n0, first: n0}}
  - {at: 32364836ms, for: 530s, crash: n0..n1}
workload:
  shared-data: {burst: 1875, expiring: 29 %, writes: 164}
  until: 32925s
expect:
  agreement: within 15816s
