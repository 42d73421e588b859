# A publisher crashes during a long split, so only the other subscribers know where its session ends.
name: retired-stream-untold
seed: 1762679914
duration: 3575s
cluster:
  members: 5
  start: join
  stores: all
  uptime: 300d
network:
  bandwidth: 617 kB/s
faults:
  - {at: 5704ms, for: 20173ms, pause: n0}
  - {at: 1270877ms, for: 13436ms, pause: n1}
  - {at: 1575313ms, for: 1092s, partition: {between: n1..n4}}
  - {at: 1703957ms, for: 556ms, crash: n1}
workload:
  topics: {burst: 1, every: 1939ms, max-bytes: 100000, resubscribe-every: 468828ms, topics: 3}
  until: 2698s
expect:
  agreement: within 876s
