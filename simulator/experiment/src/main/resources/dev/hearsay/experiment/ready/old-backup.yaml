name: old-backup
about: >
  A member's store is replaced with a copy that is half an hour old. The member must catch up, and the keys that were
  deleted since the copy must stay deleted.
headline: "The restored member had caught up after {state-merge}, and no deleted key came back."
duration: 45m

cluster:
  members: 6
  start: join
  stores: all

faults:
  - {at: 35m, for: 30s, restore: {who: n1, copied-at: 5m}}

workload:
  shared-data: {writes: 300}
  until: 36m

expect:
  agreement: within 2m
