name: quiet
about: >
  Nothing happens. What a member costs while it waits: packets, bytes, and that nobody suspects anybody.
headline: "An idle member among {members} sent {bytes} of UDP payload, and {false-suspicions} suspicions were false."
duration: 3m

cluster:
  members: 100

expect:
  suspicions: 0
  false-failures: 0
  packets: at most 4
  bytes-busiest: at most 2 kB/s
