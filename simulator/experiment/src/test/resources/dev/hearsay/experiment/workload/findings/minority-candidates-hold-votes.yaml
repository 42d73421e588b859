# Only one of three candidates reaches a majority of the voters. The others must not keep their votes from it.
name: minority-candidates-hold-votes
seed: 1383035452
duration: 1014s
cluster:
  members: 4
  start: join
  stores: all
  uptime: 1m
faults:
  - {at: 13s, for: 4119ms, partition: {between: n1}}
  - {at: 14355ms, for: 172ms, leave: n2}
  - {at: 13700ms, for: 92660ms, rolling-restart: {who: all, at-once: 1, every: 23165ms, down: 16137ms, leave: true, replace: false}}
workload:
  leases: {hold: 23160ms, voters: 5}
  until: 137s
expect:
  agreement: within 876s
