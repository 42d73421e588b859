name: slow-seed
about: >
  All members join through the same seed at the same moment, and the seed needs 2 ms for each input, for its first two
  minutes. Everybody should find everybody, if later than usual.
headline: "All {members} members knew each other {agreement} after the seed had recovered."
duration: 4m

cluster:
  members: 60
  start: join

faults:
  - {at: 0s, for: 2m, slow: {who: n0, by: 2ms}}

expect:
  agreement: within 60s
  false-failures: 0
