name: clock-drift
about: >
  A fifth of the members has a clock that runs 2 % fast, and another fifth one that runs 2 % slow. Timeouts should bear
  that; one process is killed to see that detection still works.
headline: "With drifting clocks, all noticed the kill after {detection-all.max}, with {false-failures} false failure reports."
duration: 5m

cluster:
  members: 50

faults:
  - {at: 0s, drift: {who: n0..n9, by: 2 %}}
  - {at: 0s, drift: {who: n10..n19, by: -2 %}}
  - {at: 2m, crash: random 1}

workload:
  state: {every: 2s, keys: 20, bytes: 50}

expect:
  false-failures: 0
  detection-all.max: at most 20s
  state-delivered: at least 99.9 %
