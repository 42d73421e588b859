# The next process's join intent does not make the leaving one look alive again.
name: join-intent-of-the-successor
seed: 649860893
duration: 1187s
cluster:
  members: 7
  start: join
  stores: n0..n3
  uptime: 1m
network:
  latency: 2ms
  bandwidth: 1496 kB/s
faults:
  - {at: 96s, for: 738ms, scale: {to: 1, leave: true, replace: true}}
  - {at: 96177ms, for: 658ms, cut: {from: n2..n6}}
  - {at: 248835ms, for: 30332ms, network: {loss: 0.4 %}}
workload:
  topics: {every: 3845ms, max-bytes: 100, resubscribe-every: 15687ms, topics: 3}
  services: {announced-restarts: 50 %, every: 3507ms, instances: 10}
  until: 310s
expect:
  agreement: within 876s
