name: rolling-restart
about: >
  A deploy: one process after the other says goodbye, stops, and starts three seconds later as a new process under its
  old name. Nobody may be told failed, and all should agree all the time but for the one whose turn it is.
headline: "The deploy caused {live-failures} failure reports about running members, and all agreed {agreement} after it."
duration: 6m

cluster:
  members: 40

faults:
  - {at: 10s, for: 4m, rolling-restart: {every: 6s, down: 3s}}

workload:
  events: {every: 5s, bytes: 100}

expect:
  agreement: within 30s
  false-failures: 0
  undetected: 0
