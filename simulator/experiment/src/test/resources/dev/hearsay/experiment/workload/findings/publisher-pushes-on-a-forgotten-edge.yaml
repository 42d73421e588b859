# n4: a listener gets a gap for a message that its publisher keeps
name: fuzz-0f87aa4da17db952
seed: 539116300
duration: 4327s
cluster:
  members: 5
  start: join
  zones: {a: 3, b: 1, c: 1}
  stores: all
  uptime: 3h
network:
  latency: 2ms
  bandwidth: 183 kB/s
faults:
  - {at: 43s, for: 1743s, partition: {between: n4}}
  - {at: 243473ms, for: 4100ms, crash: n0..n3}
  - {at: 1786209ms, for: 174258ms, rolling-restart: {who: all, at-once: 2, every: 58086ms, down: 1699ms, leave: true, replace: false}}
  - {at: 1878565ms, for: 14s, scale: {to: 0, leave: true, replace: true}}
  - {at: 1914565ms, for: 163s, partition: {between: n3}}
  - {at: 2028665ms, for: 1391s, partition: {between: n0}}
  - {at: 2080971ms, for: 228378ms, crash: all}
workload:
  topics: {burst: 5, every: 551ms, max-bytes: 100, resubscribe-every: 1d, topics: 3}
  until: 3450s
expect:
  agreement: within 876s
