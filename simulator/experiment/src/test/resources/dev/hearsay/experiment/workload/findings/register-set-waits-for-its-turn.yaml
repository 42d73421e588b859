# A value arrives while a write to its register waits for the loop, and is overwritten as documented.
name: register-set-waits-for-its-turn
seed: 986348707
duration: 295s
cluster:
  members: 3
  start: join
  stores: n0..n0
  uptime: 1m
config:
  pushPullInterval: 5s
  reconnectInterval: 5s
  flapThreshold: 0
  reapFailedAfter: 3s
  state: {grace: 3s, skew: 2s}
network:
  bandwidth: 322 kB/s
faults:
  - {at: 7941ms, for: 242ms, restore: {who: n0..n2, copied-at: 2s}}
  - {at: 7995ms, for: 3182ms, set-clock: {who: n2, by: -3465188s}}
  - {at: 7995ms, for: 2149ms, crash: n2}
  - {at: 7999ms, for: 9992ms, set-clock: {who: n0..n2, by: -72988323s}}
  - {at: 9941ms, for: 42795ms, set-clock: {who: n0, by: 1536s}}
  - {at: 9941ms, for: 204ms, crash: n0}
  - {at: 6847ms, for: 11339ms, slow: {who: all, by: 22ms}}
workload:
  dense-writes: {floods: 1, register_bytes: 2000, writes: 7}
  until: 83s
expect:
  agreement: within 211s
