# it owns partition 0 and does not hold it
name: cut-join-delays-partitions
seed: 1
duration: 300s
cluster: {members: 2, start: join, seeds: n0}
network: {latency: 44ms}
faults:
  - {at: 0s, power-off: n1}
  - {at: 24507ms, restart: n1}
  - {at: 24599ms, partition: {between: n0}, for: 60s}
workload:
  partitions: {}
  until: 120s
