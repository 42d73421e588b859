# An earlier process's deletion is restamped, and must stay above a value whose writer was slightly ahead.
name: restamped-after-restart
seed: 2146490369
duration: 2224s
cluster:
  members: 3
  start: join
  stores: all
  uptime: 1m
network:
  latency: 2ms
faults:
  - {at: 74s, for: 73s, set-clock: {who: n2, by: 2s}}
  - {at: 176s, for: 1870ms, restore: {who: n2, copied-at: 74s}}
  - {at: 78260ms, for: 434ms, leave: n0..n1}
  - {at: 123640ms, for: 1597ms, set-clock: {who: n0, by: 1019s}}
  - {at: 220237ms, for: 13896ms, restore: {who: n0, copied-at: 124294ms}}
  - {at: 123757ms, for: 160ms, crash: n0}
  - {at: 126744ms, for: 6734ms, reject-tasks: n0}
  - {at: 262478ms, for: 649ms, set-clock: {who: n0..n2, by: 5s}}
  - {at: 265069ms, for: 25383ms, restore: {who: n0, copied-at: 262646ms}}
  - {at: 262770ms, for: 2333ms, pause: n1}
  - {at: 262997ms, for: 135ms, leave: n0}
workload:
  shared-data: {expiring: 35 %, writes: 281}
  until: 321s
expect:
  agreement: within 876s
