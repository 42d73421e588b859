# The store did not show how far another origin had got, so its old version was taken for new.
name: predecessor-not-in-the-store
seed: 914220532
duration: 4089s
cluster:
  members: 2
  stores: n0..n1
faults:
  - {at: 10s, for: 151s, set-clock: {who: n1, by: 1500s}}
  - {at: 15s, for: 103s, set-clock: {who: n0, by: 1500s}}
  - {at: 117s, for: 59s, crash: n0}
  - {at: 180s, for: 1s, restore: {who: n1, copied-at: 57s}}
workload:
  shared-data: {writes: 30}
  until: 212s
expect:
  agreement: within 876s
