# The only helper across a cut link had moved, and was listed too late for a suspicion. The checker counted on it.
name: helper-listed-late
seed: 696016826
duration: 1083s
cluster:
  members: 3
  start: join
faults:
  - {at: 174s, for: 696ms, replace: n2}
  - {at: 175s, for: 30s, cut-link: {between: n1, and: n0}}
expect:
  agreement: within 876s
