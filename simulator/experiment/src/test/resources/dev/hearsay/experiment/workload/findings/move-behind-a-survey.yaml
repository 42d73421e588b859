# An owner paused between two answers, and the partition moved to the member that had answered first.
# Demands: PARTITION_EXCLUSIVE from 0s
# Demands: STATE_ARRIVES from 0s
name: move-behind-a-survey
seed: 1833517132
duration: 1111s
cluster:
  members: 4
  start: join
  stores: n0..n3
  uptime: 3h
network:
  latency: 5ms..30ms
faults:
  - {at: 76624ms, for: 127s, cut-link: {between: n1, and: n2}}
  - {at: 93812ms, for: 19561ms, leave: n0}
  - {at: 93812ms, for: 19561ms, leave: n2..n3}
  - {at: 131234ms, for: 6701ms, pause: n2, every: 8150ms, times: 2}
  - {at: 152705ms, for: 3631ms, pause: n1, every: 5114ms, times: 2}
workload:
  partitions: {bystander: false, close-first: false, count: 4, every: 196ms, own-executor: true, service: true, state-bytes: 8}
  until: 234s
expect:
  agreement: within 876s
