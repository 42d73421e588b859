# A version loses on arrival, is deleted elsewhere, and arrives again after the clock is set back.
name: lost-before-the-set-back
seed: 281041352
duration: 1388s
cluster:
  members: 5
  stores: n0..n1
faults:
  - {at: 6s, for: 91s, set-clock: {who: n3, by: 100s}}
  - {at: 7s, for: 172s, set-clock: {who: n4, by: 100s}}
  - {at: 10s, for: 58s, set-clock: {who: n2, by: 70s}}
  - {at: 13s, for: 166s, set-clock: {who: n1, by: 100s}}
  - {at: 15s, for: 41s, pause: n0}
  - {at: 23s, for: 196s, set-clock: {who: n0, by: -26s}}
  - {at: 123s, for: 14s, partition: {between: n4}}
  - {at: 188s, for: 9s, restore: {who: n1, copied-at: 107s}}
workload:
  shared-data: {writes: 200}
  until: 288s
expect:
  agreement: within 976s
