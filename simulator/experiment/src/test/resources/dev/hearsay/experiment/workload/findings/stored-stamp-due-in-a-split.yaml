# A stored stamp came due during a split, and rewriting the newer value undid the other side's deletion.
name: stored-stamp-due-in-a-split
seed: 652189934
duration: 1586s
cluster:
  members: 2
  stores: n1
faults:
  - {at: 38s, for: 78s, set-clock: {who: n1, by: 200s}}
  - {at: 104s, for: 7s, leave: n0}
  - {at: 110s, for: 15s, leave: n1}
  - {at: 247s, for: 17s, partition: {between: n1}}
  - {at: 286s, for: 8s, restore: {who: n1, copied-at: 91s}}
workload:
  shared-data: {writes: 100}
  until: 386s
expect:
  agreement: within 1076s
