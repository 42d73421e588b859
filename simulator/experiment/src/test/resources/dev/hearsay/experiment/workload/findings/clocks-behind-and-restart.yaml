# Two members overwrite stored keys with their clocks behind, and restart. A third returns with older values.
name: clocks-behind-and-restart
seed: 7
duration: 2800s
cluster: {members: 3, stores: all}
faults:
  - {at: 40s, for: 170s, crash: n2}
  - {at: 85s, for: 60s, set-clock: {who: n0..n1, by: -1500s}}
  - {at: 86s, for: 2s, crash: n0..n1}
  - {at: 130s, for: 30s, crash: n0..n1}
workload: {shared-data: {writes: 200}, until: 250s}
expect: {agreement: within 876s}
