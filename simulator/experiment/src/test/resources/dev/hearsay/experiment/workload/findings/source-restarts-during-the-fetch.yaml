# n0: it is ready without 2 keys of the pool
name: fuzz-0d63f78c310ed5ac
seed: 711008737
duration: 911s
cluster:
  members: 2
faults:
  - {at: 1s, for: 2s, rolling-restart: {every: 1s, down: 1ms, leave: false, replace: true}}
workload:
  arrival: {keys: 1}
  until: 34s
expect:
  agreement: within 876s
