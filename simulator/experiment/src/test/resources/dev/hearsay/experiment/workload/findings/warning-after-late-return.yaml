# A member without a handoff returned 18 s after a split. The checker counted the warning's time from the split.
name: warning-after-late-return
seed: 1173334531
duration: 961s
cluster:
  members: 4
  start: join
network:
  loss: 1 %
faults:
  - {at: 43s, for: 10s, partition: {between: n0..n2}}
workload:
  partitions: {bystander: true}
  until: 84s
expect:
  agreement: within 876s
