# n0: a leave has dropped a call that it had accepted
name: fuzz-101229900b568af4
seed: 176780243
duration: 911s
cluster:
  members: 2
faults:
  - {at: 1s, for: 829ms, replace: n1}
  - {at: 3s, leave: n0}
workload:
  requests: {every: 1541ms, one-way: true}
  until: 34s
expect:
  agreement: within 876s
