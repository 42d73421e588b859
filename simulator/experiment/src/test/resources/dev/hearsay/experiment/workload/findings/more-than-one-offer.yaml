# A write from before the join spreads at once, although the store has more than one offer can hold.
name: more-than-one-offer
seed: 1
duration: 911s
cluster:
  members: 3
  stores: n0
network:
  latency: 5ms..30ms
faults:
  - {at: 1s, for: 2s, leave: n0}
  - {at: 1s, for: 1s, job: n1}
workload:
  shared-data: {burst: 1816, writes: 5}
  until: 34s
expect:
  agreement: within 876s
