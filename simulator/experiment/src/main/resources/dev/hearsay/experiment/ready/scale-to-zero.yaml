name: scale-to-zero
about: >
  A deployment without stores on most machines is scaled to one, then to zero, and back. The one store must bring
  back all that it had.
headline: "The one store brought back all that it had, and all members had it {state-merge} after the scale-up."
duration: 2h

cluster:
  members: 6
  start: join
  stores: n0

faults:
  - {at: 2m, scale: {to: 1}}
  - {at: 5m, scale: {to: 0}}
  - {at: 1h45m, scale: {to: 6}}

workload:
  shared-data: {writes: 300}
  until: 1h46m

expect:
  agreement: within 2m
