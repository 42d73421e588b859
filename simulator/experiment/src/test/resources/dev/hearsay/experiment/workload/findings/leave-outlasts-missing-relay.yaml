# The only relay of a cut link is down for 12 s while one end leaves. The leaver's states must arrive once the relay is back.
# Demands: STATE_ARRIVES from 0s
name: leave-outlasts-missing-relay
seed: 155721567
duration: 300s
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
  partitions: {bystander: true, close-first: false, count: 200, every: 309ms, merge: false, own-executor: true, service: true,
    state-bytes: 8}
  until: 248s
