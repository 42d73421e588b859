# Clocks are set back one by one. A new machine's write has replaced a value before its clock looks wrong.
name: newcomer-outvoted-after-its-write
seed: 359135053
duration: 819s
cluster: {members: 6, stores: all}
faults:
  - {at: 87s, for: 149s, set-clock: {who: n0, by: 200s}}
  - {at: 85s, for: 148s, set-clock: {who: n1, by: 200s}}
  - {at: 90s, for: 143s, set-clock: {who: n2, by: 200s}}
  - {at: 83s, for: 146s, set-clock: {who: n3, by: 200s}}
  - {at: 200s, for: 119s, crash: n5}
  - {at: 225s, for: 3s, replace: n0}
  - {at: 220s, for: 3s, replace: n1}
workload:
  shared-data: {writes: 200}
  until: 245s
