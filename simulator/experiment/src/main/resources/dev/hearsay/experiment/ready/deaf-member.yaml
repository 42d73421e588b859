name: deaf-member
about: >
  One member speaks, but hears nothing, for two minutes. It accuses everybody, and nobody may believe it.
duration: 6m

cluster:
  members: 60

faults:
  - {at: 30s, for: 2m, cut: {from: rest, to: random 1}}

expect:
  agreement: within 2m
  false-failures-well: 0
