# The offer of a join is on its way to a former address when the new process answers.
name: offer-to-old-address
seed: 961268706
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
  - {at: 5903ms, leave: n1}
  - {at: 18926ms, for: 139ms, job: n1, every: 33745ms, times: 2}
  - {at: 3011773ms, for: 4245ms, slow: {who: n1, by: 9424us}}
  - {at: 3012213ms, for: 143ms, crash: all}
  - {at: 32362018ms, for: 3040ms, full-restart: {leave: true, apart: 79ms, empty: n0, first: n0}}
  - {at: 32364836ms, for: 530s, crash: n0..n1}
  - {at: 32428436ms, for: 263433ms, rolling-restart: {who: n1..n2, at-once: 1, every: 87811ms, down: 6112ms, leave: true,
      replace: false}}
  - {at: 32429135075us, for: 1272ms, pause: n2}
workload:
  shared-data: {burst: 1875, expiring: 29 %, writes: 164}
  until: 32925s
expect:
  agreement: within 15816s
