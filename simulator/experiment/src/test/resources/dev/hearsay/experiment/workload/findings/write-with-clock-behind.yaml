# A process with its clock behind overwrote a stored key. After a restart, the write lost to an older value.
name: write-with-clock-behind
seed: 1
duration: 2650s
cluster:
  members: 2
  stores: all
faults:
  - {at: 68565ms, for: 55s, crash: n1}
  - {at: 118615ms, for: 363ms, set-clock: {who: n0, by: -1595s}}
  - {at: 146978ms, for: 602ms, restore: {who: n0, copied-at: 118662ms}}
  - {at: 118656ms, for: 120ms, crash: n0}
  - {at: 118859ms, for: 644ms, full-restart: {apart: 5500ms}}
workload:
  shared-data: {writes: 217}
  until: 178s
expect:
  agreement: within 876s
