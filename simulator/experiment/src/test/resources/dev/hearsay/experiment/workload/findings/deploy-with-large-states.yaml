# States fill slow uplinks during a deploy, and starting members must still reach their seeds.
# Demands: PARTITION_EXCLUSIVE from 100s
name: deploy-with-large-states
seed: 1992976381
duration: 1398s
cluster:
  members: 4
  start: join
network:
  bandwidth: 180 kB/s
faults:
  - {at: 39015ms, for: 167ms, crash: n1..n3}
  - {at: 126680ms, for: 75612ms, rolling-restart: {who: all, at-once: 1, every: 18903ms, down: 123ms, leave: true, replace: false}}
workload:
  partitions: {count: 8, every: 130ms, own-executor: true, service: false, state-bytes: 3240000}
  until: 233s
expect:
  agreement: within 876s
