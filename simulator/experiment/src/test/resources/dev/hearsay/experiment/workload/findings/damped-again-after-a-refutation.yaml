# A slow network makes n1 relapse just after its hold. It stays out for another hold, which is longer than a suspicion.
name: damped-again-after-a-refutation
seed: 1
duration: 125s
cluster:
  members: 3
config:
  preset: local
faults:
  - {at: 2s, network: {latency: 100ms, reordering: 1 %, corruption: 2 %}}
  - {at: 3s, pause: n1, for: 10s, every: 12s, times: 5}
