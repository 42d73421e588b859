# A deletion that lost to a wrong stamp counts again once that stamp is corrected.
name: deletion-displaced-by-wrong-stamp
seed: 417142098
duration: 1534s
cluster:
  members: 5
  stores: n0..n4
faults:
  - {at: 5s, for: 64s, set-clock: {who: n0, by: 300s}}
  - {at: 14s, for: 59s, pause: n4}
  - {at: 15s, for: 7s, pause: n0}
  - {at: 18s, for: 195s, set-clock: {who: n3, by: -279s}}
  - {at: 34s, for: 27s, set-clock: {who: n1, by: 300s}}
  - {at: 134s, for: 9s, restore: {who: n1, copied-at: 48s}}
workload:
  shared-data: {writes: 200}
  until: 234s
expect:
  agreement: within 1176s
