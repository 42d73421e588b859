name: empty-disks-first
about: >
  The cluster is switched off overnight. In the morning two new machines with empty disks meet first, and those with stores
  follow. Nothing that was written may be lost.
headline: "No stored write was lost, and all members had the same data {state-merge} after the last start."
duration: 13h

cluster:
  members: 6
  start: join
  stores: all
  uptime: 30d

faults:
  - {at: 1m, for: 12h, full-restart: {apart: 3s, first: n0..n1, empty: n0..n1}}

workload:
  shared-data: {writes: 300, expiring: 10 %}
  until: 12h3m

expect:
  agreement: within 2m
