name: scale-in
about: >
  Half of the members say goodbye at the same moment. They should be seen as left, not as failed, and soon.
headline: "The remaining members agreed {agreement} after the others had begun to leave."
duration: 2m

cluster:
  members: 60

faults:
  - {at: 30s, leave: 50 %}

expect:
  agreement: within 30s
  false-failures: 0
