# A paused member notices its dropped connection only afterwards. The checker counted that time from the drop.
name: dead-link-outlasts-pause
seed: 1819732938
duration: 1291s
cluster:
  members: 2
faults:
  - {at: 363s, drop-connections: n1}
  - {at: 363s, for: 20s, pause: n1}
  - {at: 365s, leave: n1}
workload:
  partitions: {state-bytes: 8}
  until: 414s
expect:
  agreement: within 876s
