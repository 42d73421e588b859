# a cache returns an old value beyond max-staleness
name: fast-clock-hides-heartbeats
seed: 746677879
duration: 1095s
cluster:
  members: 3
faults:
  - {at: 30s, for: 157s, cut-link: {between: n0, and: n2}}
  - {at: 1s, set-clock: {who: n0, by: 3508s}}
  - {at: 170s, for: 1ms, leave: n0}
workload:
  cache: {regroup: false}
  until: 218s
expect:
  agreement: within 876s
