# Two members join through one whose own join has failed. The simulator has to try that join again.
name: joined-through-a-failed-joiner
seed: 2
duration: 887s
cluster:
  members: 18
config:
  gossipToTheDead: 0
faults:
  - {at: 1s, network: {reordering: 1 %}, for: 1s}
  - {at: 3143ms, partition: {between: n10}, for: 218ms}
  - {at: 1351ms, leave: random 9, for: 2s}
expect:
  agreement: within 882s
