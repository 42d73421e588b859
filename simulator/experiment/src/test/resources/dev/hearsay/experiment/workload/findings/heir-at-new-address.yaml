# The only member that stays had restarted at another address, and the leaver still listed the old one.
name: heir-at-new-address
seed: 1166891808
duration: 908s
cluster:
  members: 3
faults:
  - {at: 1ms, replace: n0..n1}
  - {at: 2ms, scale: {to: 1, replace: true}}
workload:
  shared-data: {writes: 4}
  until: 31s
expect:
  agreement: within 876s
