name: gray-loss
about: >
  One member in a hundred loses 80 % of what it sends and of what reaches it, for three minutes (Rapid's second gray
  failure). It should go; no healthy member may be given up because of it.
headline: "Healthy members made {false-failures-well} false failure reports, and all agreed {agreement} after the loss ended."
duration: 14m

cluster:
  members: 100

faults:
  - {at: 30s, for: 3m, degrade: {who: 1 %, in: 80 %, out: 80 %}}

expect:
  agreement: within 10m
  false-failures-well: 0
