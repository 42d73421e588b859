# A member was damped before its service was listed, and stayed out of the others' maps.
# Demands: PARTITION_EXCLUSIVE from 0s
name: damped-before-its-service
seed: 1527679014
duration: 1206s
cluster:
  members: 4
  start: join
  stores: n0..n1
  uptime: 1m
network:
  latency: 5ms..30ms
faults:
  - {at: 953ms, for: 5728ms, pause: n2, every: 11590ms, times: 4}
  - {at: 5115ms, for: 150ms, crash: n0..n1}
  - {at: 5115ms, for: 150ms, crash: n3}
  - {at: 56451ms, for: 104s, cut-link: {between: n2, and: n3}}
  - {at: 60666ms, for: 473ms, crash: n2}
  - {at: 235451ms, for: 8229ms, pause: n2, every: 13738ms, times: 5}
workload:
  partitions: {bystander: false, close-first: true, count: 4, every: 390ms, own-executor: false, service: true, state-bytes: 8}
  until: 329s
expect:
  agreement: within 876s
