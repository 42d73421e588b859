# After a split, the requests of abandoned attempts arrive on old connections. Their votes must not block the claim.
name: late-ask-blocks-claim
seed: 1762207835
duration: 200s
cluster:
  members: 81
  start: join
  seeds: n0..n2
  zones: {a: 27, b: 27, c: 27}
network:
  between: [{zones: [a, b], latency: 74ms}, {zones: [b, c], latency: 64ms}, {zones: [c, a], latency: 46ms}]
faults:
  - {at: 0s, power-off: n25..n26}
  - {at: 0s, power-off: n52..n53}
  - {at: 0s, power-off: n79..n80}
  - {at: 27834ms, restart: n25}
  - {at: 31410ms, leave: n5}
  - {at: 28518ms, restart: n52}
  - {at: 32094ms, leave: n32}
  - {at: 30067ms, restart: n79}
  - {at: 33643ms, leave: n59}
  - {at: 31952ms, restart: n26}
  - {at: 35528ms, leave: n6}
  - {at: 33598ms, restart: n53}
  - {at: 37174ms, leave: n33}
  - {at: 33912ms, restart: n80}
  - {at: 37488ms, leave: n60}
  - {at: 31495ms, partition: {between: zone a}, for: 13036ms}
workload:
  leases: {cooldowns: true, hold: 1298ms, max_term_seconds: 5, strays: 0, voters: 3}
  until: 75s
expect:
  agreement: within 120s
