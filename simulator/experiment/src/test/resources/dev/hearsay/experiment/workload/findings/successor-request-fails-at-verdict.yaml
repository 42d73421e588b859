# a request failed without a fault
# The seed lets the successor connect first. With most others, a request goes to the old address and rightly fails.
# Demands: KEY_CALL_SUCCEEDS from 163s
name: successor-request-fails-at-verdict
seed: 833752919
duration: 900s
cluster:
  members: 4
  start: join
  stores: all
  uptime: 300d
network:
  latency: 5ms..30ms
faults:
  - {at: 161s, for: 380ms, replace: n0}
  - {at: 161046742us, for: 1085ms, pause: n3}
workload:
  partitions: {count: 8, every: 129ms, merge: true, state-bytes: 8}
  cache: {close-first: true, every: 867ms, max-staleness-seconds: 2, regroup: true}
  until: 200s
