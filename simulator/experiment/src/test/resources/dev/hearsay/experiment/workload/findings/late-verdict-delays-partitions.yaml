# Only one member still lists an old process, and all owners wait for its verdict.
name: late-verdict-delays-partitions
seed: 1
duration: 1060s
cluster:
  members: 4
  start: join
faults:
  - {at: 101s, for: 27s, pause: n2}
  - {at: 103s, for: 1s, leave: all}
  - {at: 114s, for: 38s, cut: {from: n1}}
workload:
  partitions: {service: true}
  until: 183s
expect:
  agreement: within 876s
