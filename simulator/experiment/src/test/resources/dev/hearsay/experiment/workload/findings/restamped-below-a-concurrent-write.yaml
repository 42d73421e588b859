# A write beats a concurrent one just before all clocks are set back, and is restamped and overwritten.
name: restamped-below-a-concurrent-write
seed: 259436232
duration: 2000s
cluster: {members: 5, stores: all}
faults:
  - {at: 55s, for: 127s, crash: n4}
  - {at: 64s, for: 35s, set-clock: {who: n0..n3, by: -1500s}}
  - {at: 66s, for: 2s, crash: n0..n3}
  - {at: 99s, for: 31s, leave: n0..n3}
  - {at: 80s, for: 5s, replace: n3}
workload:
  shared-data: {writes: 200}
  until: 117s
