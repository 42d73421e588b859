# n1 and n2 start at new addresses, cut off from n0. The split lasts until n0 has given up their predecessors.
name: names-are-held-by-suspects
seed: 1912407711
duration: 1043s
cluster:
  members: 3
faults:
  - {at: 135s, for: 1ms, scale: {to: 1, leave: false, replace: true}}
  - {at: 134693ms, for: 1s, partition: {between: n0}}
workload:
  partitions: {service: true}
  until: 166s
expect:
  agreement: within 876s
