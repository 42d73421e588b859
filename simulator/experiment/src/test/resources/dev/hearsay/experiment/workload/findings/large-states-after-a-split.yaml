# Second holders stop when a split ends, not when their turn among the transfers to a new owner comes.
# Demands: PARTITION_EXCLUSIVE from 260s
name: large-states-after-a-split
duration: 900s
cluster: {members: 3, start: join}
network: {bandwidth: 1 MB/s}
faults:
  - {at: 150s, for: 100s, crash: n2}
  - {at: 180s, for: 70s, partition: {between: n1}}
workload:
  partitions: {count: 128, state-bytes: 500000}
  until: 280s
