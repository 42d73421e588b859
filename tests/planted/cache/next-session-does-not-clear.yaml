# A sender is cut off, killed and started again, all within max-staleness. Its first restart would clear the caches anyway.
name: next-session-does-not-clear
seed: 1
duration: 200s
cluster:
  members: 3
  start: join
faults:
  - {at: 10s, for: 200ms, crash: n2}
  - {at: 30s, for: 1100ms, partition: {between: n2}}
  - {at: 31s, for: 200ms, crash: n2}
workload:
  cache: {every: 100ms, max-staleness-seconds: 10}
  until: 100s
