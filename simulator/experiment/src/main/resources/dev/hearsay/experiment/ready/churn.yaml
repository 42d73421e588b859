name: churn
about: >
  Twelve processes a minute are killed, each back after 20 seconds, for five minutes. The others keep up, and nobody
  who runs is given up.
headline: "All noticed 99 % of the kills within {detection-all.p99}, with {false-failures} false failure reports."
duration: 7m

cluster:
  members: 60

faults:
  - {at: 20s, for: 5m, churn: {per-minute: 12, down: 20s}}

workload:
  events: {every: 5s, bytes: 100}

expect:
  agreement: within 60s
  false-failures: 0
  undetected: 0
  detection-all.p99: at most 20s
