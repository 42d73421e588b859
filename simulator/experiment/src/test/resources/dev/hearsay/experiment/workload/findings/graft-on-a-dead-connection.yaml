# n2 announces on a new connection, and n1 grafts on the dead one. n2 does not notice, so n1 has to ask again.
# Demands: TOPIC_DELIVERS from 305s
name: graft-on-a-dead-connection
seed: 191107760
duration: 1212s
cluster:
  members: 5
  start: join
  stores: n0..n2
  uptime: 300d
network:
  bandwidth: 1656 kB/s
faults:
  - {at: 450ms, for: 76s, partition: {between: n0}}
  - {at: 238450ms, drop-connections: n2}
  - {at: 277107ms, for: 8690ms, pause: n1}
  - {at: 277977ms, for: 386ms, crash: all}
  - {at: 285623ms, for: 435ms, replace: n0}
  - {at: 285623172us, for: 688ms, pause: n1}
  - {at: 285936ms, for: 19s, partition: {between: n2..n3}}
  - {at: 286919ms, for: 1840ms, leave: n4}
workload:
  topics: {every: 8540ms, max-bytes: 100000, resubscribe-every: 1d, topics: 1}
  until: 335s
expect:
  agreement: within 876s
