# A write with a time to live waits through a pause of its process.
name: write-at-pause
seed: 801068276
duration: 349722s
cluster:
  members: 4
  start: join
  stores: n0..n2
  uptime: 1m
config:
  protocolPeriod: 60s
  gossipInterval: 30s
  pushPullInterval: 600s
  reconnectInterval: 600s
  leaveTimeout: 300s
  state: {exchange: 60s}
network:
  bandwidth: 267 kB/s
faults:
  - {at: 47234s, for: 143s, full-restart: {leave: true, apart: 2884ms}}
  - {at: 47390869ms, for: 19439s, full-restart: {leave: true, apart: 2ms, empty: n0..n2, first: n0..n2}}
  - {at: 57693543ms, for: 17672s, full-restart: {leave: false, apart: 158ms, empty: n1..n3, first: n1..n3}}
  - {at: 181879175ms, for: 631ms, pause: n3}
  - {at: 181879204ms, for: 152ms, crash: n1}
  - {at: 181879623ms, for: 151933s, partition: {between: n1}}
  - {at: 333815911ms, for: 947ms, block: n2}
  - {at: 333816030ms, for: 128ms, leave: n0..n1}
  - {at: 333816030ms, for: 128ms, leave: n3}
workload:
  shared-data: {burst: 651, expiring: 29 %, writes: 449}
  until: 333847s
expect:
  agreement: within 15816s
