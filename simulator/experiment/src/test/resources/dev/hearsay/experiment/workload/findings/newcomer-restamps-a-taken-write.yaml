# A new machine's write replaces a value that it never saw, just before all clocks are set back.
name: newcomer-restamps-a-taken-write
seed: 1631530960
duration: 1975s
cluster: {members: 3, stores: all}
faults:
  - {at: 22s, for: 120s, crash: n2}
  - {at: 36s, for: 4s, replace: n0}
  - {at: 42s, for: 133s, set-clock: {who: n0..n1, by: -1500s}}
workload:
  shared-data: {writes: 200}
  until: 157s
