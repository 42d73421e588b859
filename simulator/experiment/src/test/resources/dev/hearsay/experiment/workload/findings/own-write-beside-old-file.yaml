# An entry from a clock that was ahead made a member set its own new writes aside with those of its old state file.
name: own-write-beside-old-file
seed: 1764852906
duration: 441s
cluster:
  members: 4
  start: join
  zones: {a: 1, b: 2, c: 1}
  stores: all
  uptime: 300d
config:
  pushPullInterval: 5s
  reconnectInterval: 5s
  flapThreshold: 0
  reapFailedAfter: 3s
  state: {grace: 3s, skew: 2s}
faults:
  - {at: 2054ms, for: 1233ms, restore: {who: n0..n3, copied-at: 2s}}
  - {at: 2149ms, for: 2398ms, set-clock: {who: n0, by: -178s}}
  - {at: 2281ms, for: 16784ms, set-clock: {who: n0, by: 357723575s}}
  - {at: 53804ms, for: 31ms, restore: {who: n0, copied-at: 2s}}
  - {at: 54807ms, for: 13520ms, partition: {between: n2}}
  - {at: 54819ms, for: 8685ms, crash: n2}
  - {at: 55036ms, for: 2852ms, set-clock: {who: n0, by: -179666594s}}
  - {at: 55036ms, for: 137ms, crash: n0}
  - {at: 57443ms, for: 1512ms, restore: {who: n0, copied-at: 55036ms}}
  - {at: 111689ms, for: 87250ms, set-clock: {who: n0..n3, by: 142s}}
  - {at: 111689ms, for: 12ms, crash: n0..n3}
  - {at: 111690ms, for: 70293ms, partition: {between: n1}}
workload:
  dense-writes: {floods: 0, register_bytes: 4, writes: 7}
  until: 229s
expect:
  agreement: within 211s
