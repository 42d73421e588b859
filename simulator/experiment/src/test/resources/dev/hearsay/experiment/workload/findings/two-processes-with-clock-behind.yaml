# A write with the clock behind replaced a stored one whose writer had already doubted its clock.
name: two-processes-with-clock-behind
seed: 737002295
duration: 2747s
cluster:
  members: 2
  stores: all
faults:
  - {at: 61s, for: 147s, crash: n1}
  - {at: 85s, for: 36s, set-clock: {who: n0, by: -1500s}}
  - {at: 88s, for: 2s, crash: n0}
  - {at: 97s, for: 30s, crash: n0}
workload:
  shared-data: {writes: 200}
  until: 247s
expect:
  agreement: within 876s
