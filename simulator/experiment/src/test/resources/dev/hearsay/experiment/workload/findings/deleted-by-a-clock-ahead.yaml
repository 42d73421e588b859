# A deletion stands while its tombstone waits for the restarted member's clock.
name: deleted-by-a-clock-ahead
seed: 2045933304
duration: 2170s
cluster:
  members: 7
  start: join
  stores: all
  uptime: 3h
faults:
  - {at: 1164ms, for: 654ms, reject-tasks: n0}
  - {at: 22818ms, for: 28s, partition: {between: n5}}
  - {at: 62818ms, for: 1s, crash: n0}
  - {at: 63498ms, for: 850ms, set-clock: {who: n6, by: 1187s}}
  - {at: 64067ms, for: 424ms, full-restart: {leave: true, apart: 348ms}}
  - {at: 75365ms, for: 411ms, partition: {between: n1}}
workload:
  member-events: {every: 34972ms}
  shared-data: {burst: 789, expiring: 20 %, writes: 111}
  until: 106s
expect:
  agreement: within 876s
