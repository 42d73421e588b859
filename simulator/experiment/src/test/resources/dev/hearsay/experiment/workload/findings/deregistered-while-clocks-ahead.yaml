# A fact's tombstone that is ahead must not give way to the version that it deletes.
name: deregistered-while-clocks-ahead
seed: 1
duration: 1496s
cluster:
  members: 5
  start: join
  stores: n0..n1
  uptime: 1m
network:
  loss: 0.8 %
  bandwidth: 222 kB/s
faults:
  - {at: 443193ms, for: 50s, set-clock: {who: n0..n3, by: 83s}}
  - {at: 504193ms, for: 832ms, restore: {who: n0, copied-at: 445193ms}}
workload:
  services: {announced-restarts: 50 %, every: 1669ms, instances: 10}
  until: 536s
expect:
  agreement: within 876s
