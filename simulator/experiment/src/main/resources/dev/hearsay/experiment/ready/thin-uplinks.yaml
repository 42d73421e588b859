name: thin-uplinks
about: >
  Every member's uplink carries 128 kbit/s, and for a minute there are five user events a second. Queues fill; failure
  detection should get through.
headline: "All noticed the kill after {detection-all.max}, while up to {queue-peak} messages waited at a member."
duration: 3m

cluster:
  members: 50

network:
  bandwidth: 128 kbit/s
  queue-bytes: 32768

faults:
  - {at: 60s, crash: random 1}

workload:
  events: {every: 200ms, bytes: 100, start: 30s, until: 90s}

expect:
  false-failures: 0
  detection-all.max: at most 30s
