# A reader whose clock was set right kept the entry that names an earlier process, and so ignored the running one's facts.
name: predecessor-ahead-at-reader
seed: 1636388475
duration: 1383s
cluster:
  members: 3
faults:
  - {at: 50s, for: 8s, set-clock: {who: n2, by: 144s}}
  - {at: 55s, for: 1s, crash: all}
  - {at: 1s, for: 68s, set-clock: {who: n0, by: 262s}}
  - {at: 60s, for: 7s, leave: n1..n2}
workload:
  cache: {regroup: false}
  until: 100s
expect:
  agreement: within 876s
