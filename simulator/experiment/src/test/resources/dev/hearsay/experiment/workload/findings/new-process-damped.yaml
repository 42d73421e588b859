# A paused member read a flap, a restart and a change of tags in one instant, and damped the new process.
name: new-process-damped
seed: 1
duration: 1231s
cluster:
  members: 5
faults:
  - {at: 5s, for: 7s, pause: n4, every: 23s, times: 3}
  - {at: 121s, for: 38s, pause: n3, every: 41s, times: 5}
  - {at: 186s, for: 17s, pause: n4}
  - {at: 187s, for: 1s, leave: n4}
workload:
  member-events: {every: 47s}
  until: 354s
expect:
  agreement: within 876s
