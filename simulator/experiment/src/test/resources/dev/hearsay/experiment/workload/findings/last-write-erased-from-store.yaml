# A member's last write was deleted. It returns with that write after both clocks were set back.
name: last-write-erased-from-store
seed: 1
duration: 1320s
cluster:
  members: 2
  stores: all
faults:
  - {at: 45s, for: 167s, crash: n1}
  - {at: 94s, set-clock: {who: n0..n1, by: -200s}}
  - {at: 116s, for: 1s, leave: n0}
workload:
  shared-data: {writes: 200}
  until: 243s
expect:
  agreement: within 876s
