# An owner waits because its peer still lists the other side's old processes.
name: restart-in-split-delays-partitions
seed: 466482114
duration: 936s
cluster:
  members: 4
faults:
  - {at: 15s, for: 8s, reject-tasks: n1..n3}
  - {at: 16s, for: 1ms, leave: all}
  - {at: 18s, for: 10s, partition: {between: n0..n1}}
workload:
  partitions: {state-bytes: 8}
  until: 59s
expect:
  agreement: within 876s
