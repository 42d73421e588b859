# A member gives up a link during a cut, and the other end does not hear that. Its next request failed.
# Demands: KEY_CALL_SUCCEEDS from 275s
name: half-open-link-fails-request
seed: 1859846765
duration: 1182s
cluster:
  members: 5
  start: join
  stores: all
  uptime: 3h
network:
  transport: tcp
faults:
  - {at: 561ms, for: 500ms, partition: {between: n2}}
  - {at: 13061ms, for: 16372ms, pause: n3, every: 20815ms, times: 4}
  - {at: 15826ms, for: 345ms, leave: n3}
  - {at: 92335ms, for: 2372ms, reject-tasks: n2}
  - {at: 92760ms, for: 710ms, crash: n0..n1}
  - {at: 92760ms, for: 710ms, crash: n3..n4}
  - {at: 252707ms, for: 22s, cut-link: {between: n2, and: n3}}
workload:
  partitions: {bystander: false, close-first: true, count: 200, every: 1271ms, merge: true, own-executor: true, service: true,
    state-bytes: 8}
  until: 305s
expect:
  agreement: within 876s
