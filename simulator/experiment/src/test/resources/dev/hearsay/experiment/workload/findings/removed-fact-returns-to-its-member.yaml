# A member removes its own fact again if an older version returns after clocks were corrected.
name: removed-fact-returns-to-its-member
seed: 1268440264
duration: 2589s
cluster:
  members: 3
  start: join
  stores: all
  uptime: 1m
faults:
  - {at: 15s, for: 62s, set-clock: {who: n2, by: -412s}}
  - {at: 16240ms, for: 18172ms, delay-tasks: {who: n1, by: 514ms}}
  - {at: 17148ms, for: 4977ms, crash: n1}
  - {at: 35157ms, for: 7107ms, set-clock: {who: n0..n1, by: 1192s}}
  - {at: 43274ms, for: 352ms, restore: {who: n0, copied-at: 36862ms}}
workload:
  services: {announced-restarts: 0 %, every: 4383ms, instances: 10}
  until: 108s
expect:
  agreement: within 876s
