# Leaving members keep their states for one that has just returned, and whose service is not listed yet.
# Demands: STATE_ARRIVES from 0s
name: heir-is-not-listed-yet
seed: 2078313209
duration: 1160s
cluster:
  members: 3
faults:
  - {at: 209968ms, for: 13091ms, pause: n1, every: 14885ms, times: 3}
  - {at: 220891ms, for: 105ms, leave: n0}
  - {at: 220891ms, leave: n2}
workload:
  partitions: {bystander: false, close-first: false, count: 4, every: 414ms, own-executor: false, service: true, state-bytes: 8}
  until: 283s
expect:
  agreement: within 876s
