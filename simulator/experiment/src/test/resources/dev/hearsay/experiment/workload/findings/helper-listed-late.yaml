# The only helper across a cut link had moved, and was still listed at its old address. Two checkers counted on it.
name: helper-listed-late
seed: 696016826
duration: 1370s
cluster:
  members: 3
  start: join
  stores: all
  uptime: 3h
faults:
  - {at: 174s, for: 696ms, replace: n2}
  - {at: 174041ms, for: 81s, cut-link: {between: n1, and: n0}}
  - {at: 256664ms, for: 9159ms, rolling-restart: {who: n1, at-once: 1, every: 3053ms, down: 270ms, leave: false, replace: false}}
  - {at: 263258ms, for: 8259ms, power-off: n1}
  - {at: 308517ms, for: 147s, cut-link: {between: n0, and: n1}}
  - {at: 341275ms, for: 24565ms, crash: all}
  - {at: 371727ms, for: 91s, cut-link: {between: n1, and: n0}}
  - {at: 377861ms, for: 27874ms, crash: n0}
  - {at: 377861ms, for: 27874ms, crash: n2}
workload:
  partitions: {bystander: false, close-first: true, count: 200, every: 290ms, own-executor: false, service: true, state-bytes: 8}
  until: 493s
expect:
  agreement: within 876s
