# A correction ranked a later deletion below the value that it had deleted.
name: correction-covers-later-deletion
seed: 711367982
duration: 1557s
cluster:
  members: 4
  stores: n0..n1
faults:
  - {at: 6s, for: 117s, set-clock: {who: n1, by: 200s}}
  - {at: 22s, for: 17s, set-clock: {who: n0, by: 200s}}
  - {at: 34s, for: 107s, set-clock: {who: n2, by: 200s}}
  - {at: 42s, for: 100s, set-clock: {who: n3, by: 60s}}
  - {at: 257s, for: 7s, restore: {who: n1, copied-at: 20s}}
workload:
  shared-data: {writes: 100}
  until: 357s
expect:
  agreement: within 1076s
