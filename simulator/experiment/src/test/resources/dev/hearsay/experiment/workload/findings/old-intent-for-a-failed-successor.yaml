# n0 wakes up and passes on n1's old leave intent. n1's next process is paused and counts as failed: it has not left.
name: old-intent-for-a-failed-successor
seed: 672787473
duration: 920s
cluster:
  members: 3
faults:
  - {at: 1ms, for: 10s, pause: n0}
  - {at: 1s, for: 391ms, leave: n1..n2}
  - {at: 2s, for: 10s, pause: n1}
workload:
  member-events: {every: 1s}
  until: 43s
expect:
  agreement: within 876s
