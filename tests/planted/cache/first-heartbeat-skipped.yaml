# A restarted instance changes a row before it joins, so that change is in the first heartbeat that the others receive.
name: first-heartbeat-skipped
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
workload:
  cache: {every: 1s}
  until: 60s
