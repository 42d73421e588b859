# n0: a message does not arrive in a sound cluster
# Demands: TOPIC_DELIVERS from 215s
name: fuzz-3bc73382acd2d8b8
seed: 1558242560
duration: 1123s
cluster:
  members: 3
  start: join
network:
  bandwidth: 926 kB/s
faults:
  - {at: 1772ms, for: 10s, pause: n0}
  - {at: 9075ms, for: 1s, crash: n1..n2}
  - {at: 150s, for: 1s, slow: {who: n2, by: 1us}}
  - {at: 212s, for: 1s, crash: n0}
  - {at: 214s, for: 1s, pause: n0}
  - {at: 10s, for: 531ms, crash: n1}
  - {at: 200s, scale: {to: 1}}
workload:
  topics: {every: 1132ms, topics: 3}
  until: 246s
expect:
  agreement: within 876s
