# a listener gets a gap for a message that its publisher keeps
name: gap-right-after-a-long-split
seed: 368490017
duration: 2918s
cluster:
  members: 4
  start: join
  uptime: 300d
network:
  bandwidth: 1699 kB/s
faults:
  - {at: 701s, for: 1309s, partition: {between: n2}}
workload:
  topics: {burst: 5, every: 364ms, max-bytes: 100, resubscribe-every: 14666ms, topics: 3}
  until: 2041s
expect:
  agreement: within 876s
