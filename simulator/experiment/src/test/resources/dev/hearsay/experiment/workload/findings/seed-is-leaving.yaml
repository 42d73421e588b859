# What a member wrote alone reaches one that stays, although the seed is leaving.
name: seed-is-leaving
seed: 155714235
duration: 52445s
cluster:
  members: 4
  start: join
  uptime: 3h
config:
  protocolPeriod: 60s
  gossipInterval: 30s
  pushPullInterval: 600s
  reconnectInterval: 600s
  leaveTimeout: 300s
  state: {exchange: 60s}
  reapFailedAfter: 3h
faults:
  - {at: 32898s, for: 7250ms, rolling-restart: {who: all, at-once: 1, every: 1450ms, down: 370ms, leave: false, replace: true}}
  - {at: 32899885ms, for: 3687s, full-restart: {leave: true, apart: 3400ms, empty: n2}}
workload:
  shared-data: {writes: 399}
  until: 36628s
expect:
  agreement: within 15816s
