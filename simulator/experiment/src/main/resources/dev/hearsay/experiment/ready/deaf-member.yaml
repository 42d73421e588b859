name: deaf-member
about: >
  One member speaks, but hears nothing, for two minutes. It accuses everybody, and nobody may believe it.
headline: "Healthy members believed {false-failures-well} of the deaf member's accusations, and all agreed {agreement} after its recovery."
duration: 6m

cluster:
  members: 60

faults:
  - {at: 30s, for: 2m, cut: {from: rest, to: random 1}}

expect:
  agreement: within 2m
  false-failures-well: 0
