# An owner without a handoff left two holders of a split to the next owner. The checker gave that one no time.
name: holders-left-to-next-owner
seed: 2117416182
duration: 1140s
cluster:
  members: 3
  start: join
  stores: n0..n1
  uptime: 300d
network:
  latency: 2ms
  loss: 0.3 %
faults:
  - {at: 961ms, for: 63588ms, rolling-restart: {who: all, at-once: 1, every: 21196ms, down: 19271ms, leave: true, replace: false}}
  - {at: 93265ms, for: 42s, partition: {between: n0}}
  - {at: 231469ms, for: 570ms, leave: all}
workload:
  partitions: {bystander: true, close-first: true, count: 200, every: 484ms, own-executor: true, service: false, state-bytes: 8}
  until: 263s
expect:
  agreement: within 876s
