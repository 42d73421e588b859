# A dead instance's heartbeat arrives after a split, and give-up-after counts from then.
name: late-heartbeat-prolongs-clears
seed: 1511576041
duration: 1451s
cluster:
  members: 4
  start: join
  zones: {a: 2, b: 2}
  stores: n0..n2
  uptime: 300d
faults:
  - {at: 160s, for: 24s, partition: {between: n1}}
  - {at: 160916ms, for: 134ms, crash: n0}
  - {at: 160916ms, for: 134ms, crash: n2..n3}
  - {at: 176320ms, for: 114s, power-off: n2}
  - {at: 176320736us, for: 2465ms, pause: n1}
  - {at: 250420ms, for: 52s, set-clock: {who: n1, by: -5099s}}
  - {at: 252408ms, for: 319ms, crash: n1}
  - {at: 284220ms, for: 73s, partition: {between: n1}}
  - {at: 287610ms, for: 1831ms, crash: n3}
  - {at: 410220ms, for: 21s, cut: {to: n1..n3}}
  - {at: 411944ms, for: 1013ms, leave: all}
  - {at: 468220ms, for: 73s, set-clock: {who: n2, by: 6466s}}
  - {at: 542358ms, for: 1629ms, restore: {who: n2, copied-at: 468950ms}}
workload:
  cache: {close-first: false, every: 218ms, max-staleness-seconds: 2, regroup: false}
  until: 574s
expect:
  agreement: within 876s
