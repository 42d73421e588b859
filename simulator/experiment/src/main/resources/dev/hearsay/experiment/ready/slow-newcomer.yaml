name: slow-newcomer
about: >
  A new machine fetches 3 MB of shared state over links of 400 kbit/s. That takes longer than any timeout, and must
  arrive all the same.
headline: "The new machine had the whole shared state {state-merge} after its start."
duration: 45m

cluster:
  members: 6
  start: join

network:
  bandwidth: 400 kbit/s

faults:
  - {at: 15m, for: 10s, replace: n1}

workload:
  shared-data: {writes: 50, large: 50}
  until: 16m

expect:
  agreement: within 2m
