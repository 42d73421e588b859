# Clocks are set back one by one, and a version that lost to a restamped write had replaced many others.
name: displaced-version-had-predecessors
seed: 130235629
duration: 755s
cluster: {members: 5, stores: all}
faults:
  - {at: 81s, for: 168s, set-clock: {who: n0, by: -200s}}
  - {at: 82s, for: 168s, set-clock: {who: n1, by: -200s}}
  - {at: 85s, for: 161s, set-clock: {who: n2, by: -200s}}
  - {at: 87s, for: 168s, set-clock: {who: n3, by: -200s}}
  - {at: 87s, for: 163s, set-clock: {who: n4, by: -200s}}
  - {at: 74s, for: 3s, leave: n0}
  - {at: 82s, for: 3s, replace: n2}
  - {at: 78s, for: 3s, replace: n3}
workload:
  shared-data: {writes: 200}
  until: 230s
