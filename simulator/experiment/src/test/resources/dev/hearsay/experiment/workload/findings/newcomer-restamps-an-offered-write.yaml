# A new machine's write replaces a value that it never saw. It knows the others' clocks only from the reply to its offer.
name: newcomer-restamps-an-offered-write
seed: 755955577
duration: 2000s
cluster: {members: 6, stores: all}
faults:
  - {at: 65s, for: 88s, crash: n5}
  - {at: 82s, for: 4s, replace: n0}
  - {at: 88s, for: 99s, set-clock: {who: n0..n4, by: -600s}}
  - {at: 93s, for: 2s, crash: n0}
workload:
  shared-data: {writes: 200}
  until: 260s
