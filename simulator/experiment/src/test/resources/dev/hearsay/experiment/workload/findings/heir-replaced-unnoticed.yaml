# The only heir has a new address, and the leaving member does not suspect the old one yet.
name: heir-replaced-unnoticed
seed: 1153641675
duration: 225957s
cluster:
  members: 2
config:
  protocolPeriod: 60s
faults:
  - {at: 221343269ms, for: 678ms, job: n0, every: 55158ms, times: 4}
  - {at: 221391453ms, for: 4504ms, rolling-restart: {who: all, at-once: 1, every: 2252ms, down: 122ms, leave: false, replace: true}}
workload:
  shared-data: {writes: 222}
  until: 221540s
expect:
  agreement: within 4416s
