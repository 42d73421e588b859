# A leave hands its writes to members that still list its name at a replaced machine.
name: heir-lists-the-former-address
seed: 286656959
duration: 79575s
cluster:
  members: 4
config:
  protocolPeriod: 60s
  gossipInterval: 30s
  pushPullInterval: 600s
  reconnectInterval: 600s
  leaveTimeout: 300s
  state: {exchange: 60s}
faults:
  - {at: 62740s, for: 220s, replace: n1..n3}
  - {at: 62755400ms, for: 971974ms, rolling-restart: {who: all, at-once: 2, every: 485987ms, down: 686ms, leave: true, replace: false}}
workload:
  shared-data: {burst: 2051, expiring: 12 %, large: 2, writes: 215}
  until: 63758s
expect:
  agreement: within 15816s
