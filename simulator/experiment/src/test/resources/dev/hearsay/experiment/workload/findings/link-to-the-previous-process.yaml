# A request to a restarted member must not take the link to its previous process.
name: link-to-the-previous-process
seed: 419742506
duration: 1031s
cluster:
  members: 4
  start: join
  stores: all
  uptime: 1m
network:
  latency: 2ms
  loss: 0.7 %
faults:
  - {at: 540ms, for: 8229ms, partition: {between: n2}}
  - {at: 8999ms, for: 3827ms, reject-tasks: n2}
  - {at: 9326ms, for: 853ms, leave: n1}
  - {at: 70826ms, for: 52936ms, rolling-restart: {who: all, at-once: 1, every: 13234ms, down: 4571ms, leave: false, replace: true}}
  - {at: 70826401us, for: 12487ms, pause: n0}
workload:
  partitions: {bystander: false, close-first: false, count: 64, every: 251ms, merge: true, own-executor: false, service: false,
    state-bytes: 8}
  until: 154s
expect:
  agreement: within 876s
