# A connection breaks between a handler and its reply, and the request has time for another attempt.
name: sent-request-is-repeated
seed: 1
duration: 200s
cluster:
  members: 3
  start: join
faults:
  - {at: 30s, for: 20s, delay-tasks: {who: n2, by: 500ms}}
  - {at: 35s, drop-connections: n0}
  - {at: 60s, for: 6s, cut: {from: n2}}
workload:
  partitions: {every: 50ms, count: 16}
  until: 100s
