# Two newcomers confirmed each other's writes and left together. Their heir had more entries, and got only the unconfirmed ones.
name: heir-with-other-entries
seed: 1575148064
duration: 918s
cluster:
  members: 3
faults:
  - {at: 1s, for: 1s, replace: n1..n2}
  - {at: 10s, scale: {to: 1}}
workload:
  shared-data: {writes: 100}
  until: 41s
expect:
  agreement: within 876s
