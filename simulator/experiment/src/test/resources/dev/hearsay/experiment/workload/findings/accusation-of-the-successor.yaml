# A process that is first heard of in an accusation does not inherit the leave intent.
name: accusation-of-the-successor
seed: 1
duration: 925s
cluster:
  members: 3
faults:
  - {at: 11s, for: 1ms, leave: n0}
  - {at: 11073ms, for: 5s, partition: {between: n2}}
  - {at: 16100ms, crash: n0}
workload:
  member-events: {every: 1s}
  until: 48s
expect:
  agreement: within 876s
