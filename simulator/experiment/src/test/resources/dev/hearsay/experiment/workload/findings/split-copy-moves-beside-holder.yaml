# While a split heals, a member takes the other side's copy beside its own side's holder. One holder must remain.
name: split-copy-moves-beside-holder
seed: 1
duration: 973s
cluster:
  members: 6
  start: join
faults:
  - {at: 6s, for: 59s, partition: {between: n3..n5}}
workload:
  partitions: {every: 1ms}
  until: 96s
expect:
  agreement: within 876s
