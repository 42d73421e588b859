# A member starts during a split, and so owns partitions whose older state is on the other side.
name: conflict-drops-both
duration: 8m
cluster: {members: 4, start: join}
faults:
  - {at: 5s, for: 65s, leave: n3}
  - {at: 30s, for: 60s, partition: {between: n0..n1}}
workload:
  partitions: {every: 5s}
  until: 100s
