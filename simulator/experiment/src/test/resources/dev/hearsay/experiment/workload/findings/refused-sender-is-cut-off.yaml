# n3 refuses n0's heartbeats, and accepts the first one when n0 is cut off and has failed. It must keep waiting for n0.
name: refused-sender-is-cut-off
seed: 1951362080
duration: 2098s
cluster:
  members: 4
  start: join
  uptime: 1m
network:
  bandwidth: 790 kB/s
faults:
  - {at: 207ms, for: 21s, set-clock: {who: n3, by: -1122s}}
  - {at: 2067ms, for: 278ms, crash: all}
  - {at: 16167ms, for: 52s, partition: {between: n0}}
workload:
  cache: {close-first: false, every: 136ms, max-staleness-seconds: 5, regroup: false}
  until: 99s
expect:
  agreement: within 876s
