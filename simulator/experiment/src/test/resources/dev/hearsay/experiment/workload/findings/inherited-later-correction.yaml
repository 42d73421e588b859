# A correction took over that of a later deletion, and ranked the deletion below its value.
name: inherited-later-correction
seed: 453469383
duration: 4736s
cluster:
  members: 5
  stores: n0..n1
faults:
  - {at: 16s, for: 175s, set-clock: {who: n1, by: 1500s}}
  - {at: 26s, for: 10s, set-clock: {who: n2, by: 1500s}}
  - {at: 26s, for: 57s, set-clock: {who: n3, by: 637s}}
workload:
  shared-data: {writes: 200}
  until: 222s
expect:
  agreement: within 876s
