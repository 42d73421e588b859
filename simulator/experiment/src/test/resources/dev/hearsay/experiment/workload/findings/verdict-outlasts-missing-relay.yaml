# The only relay of a cut link is down for 12 s while one end leaves. The other end must not become a second holder.
# Demands: PARTITION_EXCLUSIVE from 0s
name: verdict-outlasts-missing-relay
seed: 155721542
duration: 1125s
cluster:
  members: 3
  start: join
  stores: all
  uptime: 1m
faults:
  - {at: 46s, for: 171s, cut-link: {between: n1, and: n0}}
  - {at: 99771ms, for: 11514ms, leave: n0}
  - {at: 99771ms, for: 11514ms, leave: n2}
workload:
  partitions: {bystander: true, close-first: false, count: 200, every: 309ms, merge: false, own-executor: true, service: false,
    state-bytes: 8}
  until: 248s
expect:
  agreement: within 876s
