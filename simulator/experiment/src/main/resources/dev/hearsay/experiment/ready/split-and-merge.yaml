name: split-and-merge
about: >
  Both sides of a split change maps, sets, counters and registers. These are CRDTs, so afterwards all members must
  have the changes of both sides, and no addition to a counter may be lost or repeated.
headline: "The sides differed in {state-diverged} CRDT entries, and merged them {state-merge} after the split, without a lost write."
duration: 10m

cluster:
  members: 6

faults:
  - {at: 10s, for: 2m, partition: {between: n0..n1}}

workload:
  shared-data: {writes: 200}
  until: 2m

expect:
  agreement: within 60s
