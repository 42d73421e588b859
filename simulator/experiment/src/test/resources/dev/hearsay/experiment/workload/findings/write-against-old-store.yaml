# A store is copied while its clock is ahead. Its restore must not override a later write.
name: write-against-old-store
seed: 521805113
duration: 3824s
cluster:
  members: 3
  start: join
  stores: n0..n1
  uptime: 3h
network:
  bandwidth: 55 kB/s
faults:
  - {at: 2883ms, for: 150s, set-clock: {who: n1, by: 278s}}
  - {at: 235883ms, for: 142s, leave: n2}
  - {at: 252923ms, for: 519ms, restore: {who: n0..n1, copied-at: 251138ms}}
  - {at: 254829ms, for: 287ms, leave: n2}
  - {at: 255488ms, for: 12915ms, restore: {who: n1, copied-at: 117488ms}}
workload:
  shared-data: {burst: 1733, large: 69, writes: 199}
  until: 408s
expect:
  agreement: within 876s
