# The members with the long term are cut off in turn, for longer than the default term.
name: vote-ends-early
seed: 1
duration: 400s
cluster:
  members: 3
  start: join
faults:
  - {at: 60s, for: 12s, partition: {between: n0}}
  - {at: 90s, for: 12s, partition: {between: n2}}
  - {at: 120s, for: 12s, partition: {between: n1}}
  - {at: 140s, for: 12s, partition: {between: n0}}
  - {at: 160s, for: 12s, partition: {between: n2}}
workload:
  leases: {hold: 1h, max_term_seconds: 30}
  until: 200s
