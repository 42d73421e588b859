# A slow uplink holds more than 7.5 s of partitions' states, so a link for requests counts as silent. That is allowed.
name: answers-wait-behind-states
seed: 1482669449
duration: 979s
cluster:
  members: 3
network:
  bandwidth: 139 kB/s
faults:
  - {at: 1s, for: 1s, crash: n0}
workload:
  partitions: {state-bytes: 300000}
  requests: {one-way: false}
  until: 33s
expect:
  agreement: within 876s
