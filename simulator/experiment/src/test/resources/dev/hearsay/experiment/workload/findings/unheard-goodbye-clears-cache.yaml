# A joining instance misses the goodbyes of all others, and declares them failed.
name: unheard-goodbye-clears-cache
seed: 1580859436
duration: 1031s
cluster:
  members: 3
  start: join
  uptime: 300d
network:
  latency: 2ms
  transport: proxied
faults:
  - {at: 217ms, for: 225ms, replace: n2}
  - {at: 367ms, for: 123s, full-restart: {leave: true, apart: 112ms}}
workload:
  cache: {close-first: false, every: 1713ms, max-staleness-seconds: 2, regroup: false}
  until: 154s
expect:
  agreement: within 876s
