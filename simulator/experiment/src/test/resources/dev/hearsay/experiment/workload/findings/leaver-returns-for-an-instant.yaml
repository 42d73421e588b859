# A paused leaver returns and leaves within 200 ms, and its state is merged.
name: leaver-returns-for-an-instant
seed: 60483630
duration: 1248s
cluster:
  members: 3
  start: join
  stores: all
  uptime: 3h
faults:
  - {at: 111s, for: 39736ms, pause: n1, every: 47508ms, times: 5}
  - {at: 138572ms, for: 13s, cut-link: {between: n2, and: n0}}
  - {at: 144812ms, for: 139s, cut-link: {between: n0, and: n1}}
  - {at: 180039ms, for: 31915ms, leave: n1}
workload:
  partitions: {bystander: false, close-first: true, count: 200, every: 552ms, merge: false, own-executor: false, service: false,
    state-bytes: 8}
  until: 371s
expect:
  agreement: within 876s
