# A member with an empty disk writes a key that waits for the clock elsewhere. Both restart, and an older value arrives.
name: waiting-entry-stays-in-store
seed: 899566470
duration: 2900s
cluster:
  members: 3
  stores: all
faults:
  - {at: 41s, for: 194s, crash: n2}
  - {at: 90s, for: 32s, set-clock: {who: n0..n1, by: -1500s}}
  - {at: 97s, for: 2s, crash: n0..n1}
  - {at: 113s, for: 7s, crash: n0..n1}
  - {at: 72s, for: 25s, replace: n0}
workload:
  shared-data: {writes: 200}
  until: 218s
expect:
  agreement: within 876s
