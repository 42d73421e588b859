# A write is restamped with a floor after a correction has ranked it below its successor.
name: corrected-version-has-a-floor
seed: 1930046309
duration: 562s
cluster: {members: 4, stores: all}
faults:
  - {at: 64s, for: 105s, set-clock: {who: n0, by: 90s}}
  - {at: 56s, for: 104s, set-clock: {who: n1, by: 90s}}
  - {at: 61s, for: 111s, set-clock: {who: n2, by: 90s}}
  - {at: 64s, for: 103s, set-clock: {who: n3, by: 90s}}
  - {at: 162s, for: 3s, replace: n2}
workload:
  shared-data: {writes: 200}
  until: 207s
