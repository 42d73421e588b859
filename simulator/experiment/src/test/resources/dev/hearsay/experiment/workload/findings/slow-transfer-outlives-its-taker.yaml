# An owner is killed while it fetches a state. The giver's copy wins after a split.
name: slow-transfer-outlives-its-taker
seed: 222022837
duration: 1259s
cluster:
  members: 5
  start: join
  stores: all
  uptime: 3h
network:
  bandwidth: 258 kB/s
faults:
  - {at: 559ms, for: 5297ms, reject-tasks: n2}
  - {at: 1123ms, for: 485ms, crash: all}
  - {at: 3525ms, for: 19195ms, rolling-restart: {who: all, at-once: 1, every: 3839ms, down: 2256ms, leave: false, replace: false}}
  - {at: 18305ms, for: 9502ms, replace: n2..n4}
  - {at: 28073ms, for: 2459ms, reject-tasks: n3}
  - {at: 28385ms, for: 138ms, crash: n3}
  - {at: 29523ms, for: 74s, cut: {to: n0}}
workload:
  partitions: {bystander: false, close-first: false, count: 4, every: 560ms, merge: false, own-executor: false, service: false,
    state-bytes: 8000000}
  until: 134s
expect:
  agreement: within 876s
