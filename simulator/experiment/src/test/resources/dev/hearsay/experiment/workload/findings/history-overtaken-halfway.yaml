# n2: a listener skips messages without a gap
name: fuzz-95a0724e7c5455a4
seed: 1364256092
duration: 1123s
cluster:
  members: 4
  start: join
network:
  latency: 1ms
  loss: 2 %
faults:
  - {at: 214s, for: 1s, power-off: n1..n3}
workload:
  topics: {every: 730ms, resubscribe-every: 1d}
  until: 246s
expect:
  agreement: within 876s
