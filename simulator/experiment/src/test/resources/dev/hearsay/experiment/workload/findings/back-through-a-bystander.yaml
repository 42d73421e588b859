# A holder could reach only a member without a handoff, and heard of its verdict after the failover delay.
# Demands: PARTITION_EXCLUSIVE from 0s
name: back-through-a-bystander
seed: 1614066753
duration: 1093s
cluster:
  members: 3
  start: join
  stores: n0..n1
  uptime: 3h
faults:
  - {at: 81951ms, for: 4351ms, pause: n2, every: 14840ms, times: 4}
  - {at: 131900ms, for: 31s, cut-link: {between: n0, and: n2}}
  - {at: 138386ms, for: 5958ms, leave: n1..n2}
  - {at: 152050ms, for: 33s, cut-link: {between: n1, and: n0}}
workload:
  partitions: {bystander: true, close-first: false, count: 16, every: 1983ms, own-executor: true, service: false, state-bytes: 8}
  until: 216s
expect:
  agreement: within 876s
