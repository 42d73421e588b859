name: cold-start
about: >
  All members start at the same moment and join through the first one. How long until all know all?
headline: "All {members} members knew each other after {agreement}."
duration: 60s

cluster:
  members: 200
  start: join

expect:
  agreement: within 20s
  false-failures: 0
