# Only n1 has the last messages of n0, and returns after n2 has heard from the next process of n0.
name: old-session-after-new
seed: 1
duration: 400s
cluster:
  members: 4
faults:
  - {at: 20s, for: 41s, partition: {between: n0..n1}}
  - {at: 60s, for: 3s, crash: n0}
  - {at: 60s, for: 90s, pause: n1}
workload:
  topics: {every: 500ms, resubscribe-every: 1d, topics: 3}
  until: 200s
