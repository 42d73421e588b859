name: split-and-deploy
about: >
  The network is split for three hours, and one side is deployed meanwhile, two members at a time. Both sides write and
  delete. Afterwards all must have the writes of both, and no deleted key may be back.
headline: "The sides differed in {state-diverged} CRDT entries, and merged them {state-merge} after the split, without a lost write."
duration: 3h20m

cluster:
  members: 6
  start: join

faults:
  - {at: 1m, for: 3h, partition: {between: n0..n3}}
  - {at: 10m, for: 2m, rolling-restart: {who: n0..n3, at-once: 2, every: 1m}}

workload:
  shared-data: {writes: 300}
  until: 3h2m

expect:
  agreement: within 2m
