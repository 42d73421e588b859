# A replaced member leaves before its catalog has the service of its heir.
# Demands: STATE_ARRIVES from 112s
name: leave-before-catalog
seed: 10081425
duration: 1021s
cluster:
  members: 2
faults:
  - {at: 111s, for: 1ms, replace: n1}
  - {at: 113s, leave: n1}
workload:
  partitions: {service: true}
  until: 144s
expect:
  agreement: within 876s
