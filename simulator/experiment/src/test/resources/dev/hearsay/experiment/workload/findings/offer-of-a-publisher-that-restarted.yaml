# n0: a listener has neither a message nor a gap
name: fuzz-466a7185cb89fb4f
seed: 2
duration: 1257s
cluster:
  members: 3
faults:
  - {at: 262447ms, for: 62387ms, degrade: {who: n0, out: 1.0 %}}
  - {at: 278179ms, for: 5039ms, crash: n0}
  - {at: 325120ms, for: 4304ms, pause: n1, every: 5377ms, times: 3}
  - {at: 341s, for: 8s, pause: n0}
  - {at: 342124ms, for: 1s, crash: n1..n2}
  - {at: 345s, scale: {to: 2}}
workload:
  topics: {every: 1598ms, resubscribe-every: 38010ms, topics: 3}
  until: 380s
expect:
  agreement: within 876s
