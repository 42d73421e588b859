name: gc-storm
about: >
  Every member stands still every 15 seconds on average, for 50 ms to 2 s, and half of all at once after two minutes.
  Nobody dies. Nobody may be told failed.
headline: "The pauses caused {live-failures} failure reports among {members} members."
duration: 5m

cluster:
  members: 60

faults:
  - {at: 10s, for: 4m, pauses: {every: 15s, shortest: 50ms, longest: 2s}}
  - {at: 2m, for: 2s, pause: 50 %}

expect:
  agreement: within 30s
  false-failures: 0
