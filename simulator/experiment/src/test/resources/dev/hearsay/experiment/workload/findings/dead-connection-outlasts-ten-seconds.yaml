# a call between sound members fails
# Demands: CALL_SUCCEEDS from 349s
name: dead-connection-outlasts-ten-seconds
seed: 233641751
duration: 1246s
cluster:
  members: 4
  start: join
  stores: all
  uptime: 3h
network:
  bandwidth: 153 kB/s
faults:
  - {at: 1327ms, drop-connections: n3}
  - {at: 8544ms, for: 647ms, crash: all}
  - {at: 174577ms, for: 584ms, partition: {between: n0..n2}}
  - {at: 174623ms, for: 130ms, crash: n2}
  - {at: 174904ms, drop-connections: n2}
  - {at: 315904ms, for: 21264ms, rolling-restart: {who: all, at-once: 1, every: 5316ms, down: 1646ms, leave: true, replace: false}}
  - {at: 338039ms, drop-connections: n2}
workload:
  requests: {every: 183ms, max-bytes: 200000, one-way: false}
  until: 369s
expect:
  agreement: within 876s
