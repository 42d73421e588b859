# A store is copied while its clock is ahead, and restored. Its counter has a greater stamp, and fewer counts.
name: counter-from-old-store
seed: 2
duration: 1454s
cluster:
  members: 3
  start: join
  stores: n0..n1
  uptime: 3h
faults:
  - {at: 2883ms, for: 150s, set-clock: {who: n1, by: 278s}}
  - {at: 255488ms, for: 12915ms, restore: {who: n1, copied-at: 117488ms}}
workload:
  shared-data: {burst: 1733, large: 69, writes: 199}
  until: 299s
expect:
  agreement: within 876s
