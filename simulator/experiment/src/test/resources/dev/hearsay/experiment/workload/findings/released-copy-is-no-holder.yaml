# The holder is paused, and the member before it still has its released copy.
# Demands: PARTITION_EXCLUSIVE from 0s
name: released-copy-is-no-holder
seed: 1042148867
duration: 1044s
cluster:
  members: 4
  start: join
  uptime: 1m
faults:
  - {at: 44323ms, for: 92s, cut-link: {between: n1, and: n2}}
  - {at: 57203ms, for: 251ms, leave: n1}
  - {at: 57338ms, for: 52016ms, rolling-restart: {who: all, at-once: 1, every: 13004ms, down: 11449ms, leave: true, replace: false}}
  - {at: 59903379us, for: 8386ms, pause: n0}
workload:
  partitions: {bystander: true, close-first: false, count: 200, every: 528ms, own-executor: false, service: false, state-bytes: 8}
  until: 167s
expect:
  agreement: within 876s
