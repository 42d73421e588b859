# With amongService, a wrong clock keeps the maps of a healed split apart. The checker ignored that condition.
name: split-outlasts-wrong-clock
seed: 1504286696
duration: 1629s
cluster:
  members: 2
faults:
  - {at: 1s, for: 20s, partition: {between: n1}}
  - {at: 1s, set-clock: {who: n1, by: -700s}}
workload:
  partitions: {service: true}
  until: 52s
expect:
  agreement: within 876s
