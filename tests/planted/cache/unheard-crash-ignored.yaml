# A process is killed after its join, and before its first heartbeat has arrived.
name: unheard-crash-ignored
seed: 1
duration: 200s
cluster:
  members: 3
  start: join
network:
  latency: 30ms
faults:
  - {at: 0s, crash: n2}
  - {at: 30s, restart: n2}
  - {at: 30100ms, crash: n2}
workload:
  cache: {every: 1s}
  until: 100s
