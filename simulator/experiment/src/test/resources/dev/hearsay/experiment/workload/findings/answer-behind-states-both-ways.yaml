# Two holders meet while states fill the uplinks of both.
name: answer-behind-states-both-ways
seed: 407350183
duration: 1550s
cluster:
  members: 4
  start: join
network:
  bandwidth: 218 kB/s
faults:
  - {at: 1106ms, for: 5141ms, full-restart: {leave: false, apart: 2494ms}}
  - {at: 21549ms, for: 2393ms, cut: {from: n2}}
  - {at: 21779ms, for: 206ms, leave: all}
  - {at: 29493ms, for: 25984ms, rolling-restart: {who: all, at-once: 1, every: 6496ms, down: 3864ms, leave: true, replace: false}}
workload:
  partitions: {bystander: false, close-first: false, count: 8, every: 465ms, own-executor: true, service: false, state-bytes: 8000000}
  until: 86s
expect:
  agreement: within 876s
