# Each instance changes a row before it joins, so that change is in the first heartbeat that the others receive.
name: first-heartbeat-skipped
seed: 1
duration: 200s
cluster:
  members: 3
  start: join
workload:
  cache: {every: 1s}
  until: 20s
