# A failed holder hears nothing, but can still send. Its partitions must end at their owners.
name: one-way-cut-delays-failover
seed: 904500712
duration: 1233s
cluster:
  members: 7
  start: join
  zones: {a: 2, b: 3, c: 1, d: 1}
  stores: n0..n0
  uptime: 3h
faults:
  - {at: 73s, for: 11522ms, pause: n0, every: 16940ms, times: 3}
  - {at: 125153ms, for: 39918ms, degrade: {who: n5, in: 0.4 %}}
  - {at: 125552ms, for: 9484ms, crash: n4}
  - {at: 270036ms, for: 55s, cut: {to: n5..n6}}
workload:
  partitions: {bystander: true, close-first: false, count: 64, every: 855ms, merge: true, own-executor: false, service: false,
    state-bytes: 8}
  until: 356s
expect:
  agreement: within 876s
