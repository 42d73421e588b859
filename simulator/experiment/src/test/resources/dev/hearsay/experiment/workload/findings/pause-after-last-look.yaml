# A split swallows the last probe of a suspect, and its accuser is paused before the verdict.
name: pause-after-last-look
seed: 65480078
duration: 926s
cluster:
  members: 3
  start: join
  uptime: 3h
faults:
  - {at: 1s, for: 20s, partition: {between: n1}}
  - {at: 21697ms, for: 27s, pause: n1}
  - {at: 10s, for: 1ms, leave: n2}
expect:
  agreement: within 876s
