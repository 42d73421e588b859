name: bit-rot
about: >
  One packet in fifty arrives with flipped bits, one in a hundred twice, and some late. Checksums should make it nothing
  worse than loss.
headline: "Despite damaged packets, {events-delivered} of the events and {state-delivered} of the writes arrived."
duration: 4m

cluster:
  members: 60

network:
  corruption: 2 %
  duplication: 1 %
  reordering: 5 %
  reorder-by: 50ms

faults:
  - {at: 60s, crash: random 1}

workload:
  events: {every: 2s, bytes: 100}
  state: {every: 2s, keys: 20, bytes: 50}

expect:
  false-failures: 0
  detection-all.max: at most 30s
  events-delivered: at least 99.9 %
  state-delivered: at least 99.9 %
