name: rack-loss
about: >
  A rack with a fifth of the members loses its power at once, and has it back two minutes later. All others should
  notice within seconds, nobody else should be given up, and the rack should come back as if nothing had been.
headline: "All noticed each lost machine within {detection-all.max}, and agreed again {agreement} after the power returned."
duration: 5m

cluster:
  members: 100
  zones: {rack-1: 20 %, others: 80 %}

faults:
  - at: 30s
    for: 2m
    power-off: zone rack-1

workload:
  events: {every: 5s, bytes: 100, from: zone others}

expect:
  agreement: within 60s
  false-failures: 0
  undetected: 0
  detection-all.max: at most 30s
  events-delivered: exactly 100 %
