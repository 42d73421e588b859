# A restamped deletion of a new write counts although a stored version still waits for the clock.
name: restamped-over-new-write
seed: 706547470
duration: 1358s
cluster:
  members: 4
  stores: n0..n3
faults:
  - {at: 14s, for: 38s, set-clock: {who: n1, by: 200s}}
  - {at: 21s, for: 142s, set-clock: {who: n0, by: -90s}}
  - {at: 34s, for: 47s, pause: n2}
  - {at: 49s, for: 148s, set-clock: {who: n2, by: 200s}}
  - {at: 56s, for: 10s, set-clock: {who: n3, by: 200s}}
  - {at: 58s, for: 1s, restore: {who: n1, copied-at: 42s}}
workload:
  shared-data: {writes: 200}
  until: 158s
expect:
  agreement: within 1076s
