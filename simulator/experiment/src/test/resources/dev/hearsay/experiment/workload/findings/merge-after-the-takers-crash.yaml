# A merge that includes the last release was taken for an old state.
name: merge-after-the-takers-crash
seed: 137389821
duration: 1446s
cluster:
  members: 4
  start: join
  uptime: 3h
network:
  bandwidth: 316 kB/s
faults:
  - {at: 22741ms, for: 1410ms, leave: n1}
  - {at: 41967ms, for: 13471ms, delay-tasks: {who: n3, by: 2ms}}
  - {at: 42604ms, for: 3520ms, crash: all}
  - {at: 61132ms, for: 72s, cut: {to: n3}}
  - {at: 79205ms, for: 16532ms, crash: n2}
workload:
  partitions: {bystander: false, close-first: false, count: 8, every: 1242ms, merge: true, own-executor: false, service: false,
    state-bytes: 8000000}
  until: 164s
expect:
  agreement: within 876s
