# A member was blocked when its probe of a suspect was due, and gave the suspect up without one.
name: verdict-without-a-probe
seed: 1610422987
duration: 218s
cluster:
  members: 2
config:
  heartbeats: {detector: heartbeat}
  gossipInterval: 1ms
faults:
  - {at: 1s, pause: n1, for: 5327ms}
  - {at: 90467ms, block: n1, for: 20s, every: 31527ms, times: 4}
  - {at: 1s, block: n0..n1, for: 10s, every: 15s, times: 6}
workload:
  events: {every: 264ms}
