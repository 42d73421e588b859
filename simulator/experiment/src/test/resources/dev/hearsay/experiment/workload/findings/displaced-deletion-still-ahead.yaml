# A displaced deletion has to return although its own stamp is still ahead.
name: displaced-deletion-still-ahead
seed: 60881304
duration: 1482s
cluster:
  members: 3
  stores: n0..n2
faults:
  - {at: 32s, for: 169s, set-clock: {who: n1, by: 100s}}
  - {at: 34s, for: 88s, set-clock: {who: n2, by: 100s}}
  - {at: 53s, for: 173s, set-clock: {who: n0, by: 100s}}
  - {at: 158s, for: 38s, partition: {between: n1}}
  - {at: 272s, for: 41s, pause: n0}
  - {at: 282s, for: 6s, restore: {who: n1, copied-at: 148s}}
workload:
  shared-data: {writes: 100}
  until: 382s
expect:
  agreement: within 976s
