name: mass-restart
about: >
  Nine tenths of all processes are killed at the same moment and come back 20 seconds later, all at once. The others give
  them up, and take them back.
headline: "All {members} members agreed again {agreement} after the restart."
duration: 4m

cluster:
  members: 100

faults:
  - {at: 30s, for: 20s, crash: 90 %}

expect:
  agreement: within 60s
  false-failures: 0
