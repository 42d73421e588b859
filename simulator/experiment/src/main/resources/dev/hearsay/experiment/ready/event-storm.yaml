name: event-storm
about: >
  Fifty user events a second, from anybody, for a minute, and a member that is killed in the middle of it: news of it
  must not wait behind the events.
headline: "{events-delivered} of {events-sent} events arrived, and all noticed the kill after {detection-all.max}."
duration: 90s

cluster:
  members: 50

faults:
  - {at: 40s, crash: random 1}

workload:
  events: {every: 20ms, bytes: 200, start: 10s, until: 70s}

expect:
  events-delivered: at least 99.9 %
  event-all.p50: at most 500ms
  detection-all.max: at most 15s
  false-failures: 0
