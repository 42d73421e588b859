# Four owners took large states from one member at once. Its full uplink made their links look dead, again and again.
name: transfers-choke-uplink
seed: 8
duration: 1114s
cluster:
  members: 6
  stores: all
network:
  bandwidth: 133 kB/s
faults:
  - {at: 2s, for: 28s, scale: {to: 1}}
workload:
  partitions: {bystander: true, count: 8, every: 399ms, state-bytes: 1463000}
  until: 61s
expect:
  agreement: within 876s
