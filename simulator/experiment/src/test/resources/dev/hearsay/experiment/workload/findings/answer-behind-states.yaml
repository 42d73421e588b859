# After a split, the answer that tells a second holder to stop waits behind states for more than 10 s.
# Demands: PARTITION_EXCLUSIVE from 440s
name: answer-behind-states
seed: 2
duration: 1981s
cluster:
  members: 3
network:
  bandwidth: 233 kB/s
faults:
  - {at: 296117ms, for: 103s, crash: n2}
  - {at: 404568ms, for: 222ms, leave: n0}
  - {at: 413386ms, for: 20s, partition: {between: n1..n2}}
workload:
  partitions: {every: 105ms, state-bytes: 4660000}
  until: 464s
expect:
  agreement: within 876s
