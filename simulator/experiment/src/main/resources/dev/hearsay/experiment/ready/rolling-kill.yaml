name: rolling-kill
about: >
  The same deploy with kill -9 instead of a goodbye, each process back after eight seconds: some are told failed before
  they return, but nobody who runs.
headline: "Half of the kills were first noticed within {detection-first.p50}, with {false-failures} false failure reports."
duration: 6m

cluster:
  members: 40

faults:
  - {at: 10s, for: 4m, rolling-restart: {every: 6s, down: 8s, leave: false}}

expect:
  agreement: within 60s
  false-failures: 0
  undetected: 0
  detection-first.p50: at most 3s
