# Connections break, and a holder is killed, while replies are on their way.
name: sent-request-is-repeated
duration: 3m
cluster: {members: 3, start: join}
network: {latency: 30ms}
faults:
  - {at: 10s, drop-connections: n1}
  - {at: 25s, for: 1s, every: 5s, times: 3, crash: n2}
workload:
  partitions: {every: 10ms}
  until: 40s
