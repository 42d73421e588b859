# n1: it owns partition 0 and does not hold it
name: paused-seed-delays-partitions
seed: 90848616
duration: 1200s
cluster:
  members: 2
faults:
  - {at: 78109ms, for: 1s, leave: n1}
  - {at: 79s, for: 150s, pause: n0}
workload:
  partitions: {state-bytes: 8}
  until: 260s
expect:
  agreement: within 876s
