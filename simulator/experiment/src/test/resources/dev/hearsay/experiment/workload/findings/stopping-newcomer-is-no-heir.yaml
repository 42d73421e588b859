# n2 stops while it still joins, and must not confirm the handoff of n3.
name: stopping-newcomer-is-no-heir
seed: 2
duration: 1032s
cluster:
  members: 5
  start: join
  zones: {a: 4, b: 1}
  stores: all
  uptime: 300d
network:
  transport: tcp
faults:
  - {at: 77299ms, for: 906ms, power-off: n2..n4}
  - {at: 80234ms, for: 39s, replace: n1..n4}
  - {at: 119870ms, for: 4374ms, leave: n0..n3}
workload:
  shared-data: {burst: 958, expiring: 39 %, writes: 347}
  until: 155s
expect:
  agreement: within 876s
