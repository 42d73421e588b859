# Facts that are stamped ahead give way to those of a process that has left. Its services must stay unlisted.
name: services-of-earlier-process-return
seed: 178273835
duration: 4157s
cluster:
  members: 7
  start: join
  stores: all
  uptime: 3h
network:
  latency: 5ms..30ms
faults:
  - {at: 38s, for: 6006ms, leave: n3}
  - {at: 42624ms, for: 502ms, restore: {who: n3..n6, copied-at: 29624ms}}
  - {at: 42689ms, for: 999ms, set-clock: {who: n1..n5, by: 3201s}}
  - {at: 48158ms, for: 750ms, restore: {who: n1, copied-at: 42838ms}}
  - {at: 42735ms, for: 315ms, leave: n6}
workload:
  services: {announced-restarts: 0 %, every: 5146ms, instances: 10}
  until: 79s
expect:
  agreement: within 876s
