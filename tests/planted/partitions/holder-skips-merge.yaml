# Both sides of a split hold all partitions.
name: holder-skips-merge
duration: 8m
cluster: {members: 4, start: join}
faults:
  - {at: 30s, for: 60s, partition: {between: n0..n1}}
workload:
  partitions: {every: 5s, merge: true}
  until: 100s
