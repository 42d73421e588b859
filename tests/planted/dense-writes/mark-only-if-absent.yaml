# Wrong clocks, crashes and restores let a member write over a version that ranks below its mark.
name: mark-only-if-absent
seed: 83643458
duration: 536s
cluster:
  members: 5
  start: join
  stores: n0..n0
  uptime: 3h
config:
  pushPullInterval: 5s
  reconnectInterval: 5s
  flapThreshold: 0
  reapFailedAfter: 3s
  state: {grace: 3s, skew: 2s}
faults:
  - {at: 40155ms, for: 13ms, restore: {who: n3, copied-at: 2s}}
  - {at: 40185ms, for: 38646ms, set-clock: {who: n4, by: 3017506s}}
  - {at: 40185ms, for: 1493ms, crash: n4}
  - {at: 91533ms, for: 18ms, restore: {who: n3, copied-at: 2s}}
  - {at: 91535ms, for: 736ms, restore: {who: n1, copied-at: 2s}}
  - {at: 99551ms, for: 5550ms, partition: {between: n4}}
  - {at: 99562ms, for: 14ms, restore: {who: n1, copied-at: 40155ms}}
  - {at: 140983ms, for: 2864ms, set-clock: {who: n0..n2, by: -934s}}
  - {at: 173677ms, for: 382ms, crash: n3}
  - {at: 263677ms, for: 30s, set-clock: {who: all, by: -5791832s}}
  - {at: 269677ms, for: 100ms, restore: {who: n0, copied-at: 40155ms}}
  - {at: 272677ms, for: 100ms, crash: n4}
  - {at: 275677ms, for: 100ms, restore: {who: n0, copied-at: 91533ms}}
  - {at: 278677ms, for: 100ms, crash: n4}
  - {at: 281677ms, for: 100ms, restore: {who: n0, copied-at: 99551ms}}
  - {at: 284677ms, for: 100ms, crash: n3}
  - {at: 287677ms, for: 100ms, restore: {who: n0, copied-at: 140983ms}}
  - {at: 290677ms, for: 100ms, crash: n1}
workload:
  dense-writes: {writes: 6}
  until: 324s
expect:
  agreement: within 211s
