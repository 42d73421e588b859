# A hold ran out while the damping member was paused. The checker expected it to act.
name: verdict-of-paused-observer
seed: 32246305
duration: 1141s
cluster:
  members: 4
  start: join
network:
  loss: 1 %
  bandwidth: 153 kB/s
faults:
  - {at: 1ms, for: 6947ms, pause: n2, every: 17s, times: 3}
  - {at: 41121ms, for: 35s, pause: n1, every: 39228ms, times: 5}
  - {at: 10s, for: 1911ms, crash: n0}
  - {at: 10s, for: 2s, crash: n2..n3}
  - {at: 80s, for: 4s, cut: {to: n0..n2}}
workload:
  member-events: {every: 13366ms}
  until: 264s
expect:
  agreement: within 876s
