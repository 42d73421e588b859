# The member that gets the writes has started after the leave began.
name: heir-starts-during-leave
seed: 50994603
duration: 940s
cluster:
  members: 3
  start: join
faults:
  - {at: 66ms, for: 2s, replace: n0..n1}
  - {at: 400ms, for: 1s, scale: {to: 1, replace: true}}
  - {at: 20s, for: 1ms, pause: n2, every: 4s, times: 4}
workload:
  shared-data: {burst: 1, writes: 57}
  until: 63s
expect:
  agreement: within 876s
