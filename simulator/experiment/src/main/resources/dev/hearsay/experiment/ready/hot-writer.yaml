name: hot-writer
about: >
  One member writes the same ten keys of shared state, fifty times a second, and another is killed meanwhile. Writes
  should be visible everywhere soon, and failure detection should not notice them.
headline: "99 % of the writes reached all within {state-all.p99}, and all noticed the kill after {detection-all.max}."
duration: 60s

cluster:
  members: 50

config:
  state: {fanout: 4}

faults:
  - {at: 20s, crash: n9}

workload:
  state: {every: 20ms, keys: 10, bytes: 200, from: n3}

expect:
  state-delivered: at least 99.9 %
  state-refused: 0
  state-all.p99: at most 5s
  detection-all.max: at most 15s
  false-failures: 0
