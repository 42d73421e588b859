# Two processes that restart during a split do not settle for each other.
name: two-look-for-the-cluster
seed: 1551352661
duration: 200s
cluster:
  members: 45
  start: join
config:
  preset: wan
  retransmitMult: 6
  pushPullInterval: 5957ms
  reconnectInterval: 6411ms
network:
  preset: wan
faults:
  - {at: 3047ms, degrade: {who: n1, in: 5.3 %, out: 3.1 %}, for: 8814ms}
  - {at: 4806ms, network: {loss: 10.0 %, corruption: 0.4 %}, for: 5077ms}
  - {at: 7065ms, slow: {who: random 12, by: 14987us}, for: 245ms, every: 1451ms, times: 5}
  - {at: 31395ms, pauses: {who: random 4, every: 12259ms, shortest: 166ms, longest: 5715ms}, for: 2251ms}
  - {at: 12485ms, leave: 34 %, for: 62139ms}
  - {at: 43259ms, leave: random 15, for: 284ms}
  - {at: 22421ms, crash: 33 %, for: 1395ms}
  - {at: 32470ms, partition: {between: random 22}, for: 80823ms}
expect:
  agreement: within 80s
