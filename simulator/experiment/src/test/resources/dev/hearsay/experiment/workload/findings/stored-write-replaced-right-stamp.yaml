# A stored write had replaced a right stamp, but its correction also covered another wrong clock.
name: stored-write-replaced-right-stamp
seed: 547129688
duration: 3846s
cluster:
  members: 3
  stores: n1
faults:
  - {at: 12s, for: 185s, set-clock: {who: n1, by: 1500s}}
  - {at: 20s, for: 79s, set-clock: {who: n2, by: 1241s}}
  - {at: 104s, for: 50s, leave: n1}
workload:
  shared-data: {writes: 100}
  until: 228s
expect:
  agreement: within 876s
