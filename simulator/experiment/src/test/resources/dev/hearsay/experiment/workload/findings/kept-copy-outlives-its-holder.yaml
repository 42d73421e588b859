# A holder is killed while its giver is out of touch. The copy that the giver has kept wins when the two sides meet.
name: kept-copy-outlives-its-holder
seed: 1811536817
duration: 924s
cluster:
  members: 7
  start: join
network:
  transport: proxied
faults:
  - {at: 849ms, for: 13s, partition: {between: n1}}
  - {at: 2s, for: 1ms, leave: n0}
  - {at: 14070ms, for: 2s, kill-proxy: n6}
  - {at: 16s, for: 1ms, crash: n0..n5}
workload:
  partitions: {own-executor: true}
  until: 47s
expect:
  agreement: within 876s
