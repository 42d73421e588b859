# Messages must not overtake those that wait in a link which is still connecting.
name: restart-while-a-link-connects
seed: 1598762954
duration: 964s
cluster:
  members: 2
  start: join
  stores: n0..n0
  uptime: 1m
faults:
  - {at: 2012ms, drop-connections: n1}
  - {at: 10562ms, for: 11349ms, block: n1}
  - {at: 11696ms, for: 319ms, power-off: n1}
  - {at: 12927ms, drop-connections: n0}
  - {at: 16716ms, for: 5045ms, leave: n0}
  - {at: 32847ms, for: 671ms, leave: n0}
  - {at: 33028ms, drop-connections: n0}
  - {at: 38292ms, for: 18454ms, crash: n1}
workload:
  requests: {every: 174ms, max-bytes: 200000, one-way: false}
  until: 87s
expect:
  agreement: within 876s
