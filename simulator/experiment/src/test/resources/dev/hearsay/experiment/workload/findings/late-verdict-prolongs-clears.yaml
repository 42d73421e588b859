# Five of seven machines are lost, and the last verdict comes after give-up-after.
name: late-verdict-prolongs-clears
seed: 1229177730
duration: 1076s
cluster:
  members: 7
faults:
  - {at: 94275ms, for: 74s, replace: n2..n6}
  - {at: 94320609us, for: 5s, pause: n0}
workload:
  cache: {regroup: false}
  until: 199s
expect:
  agreement: within 876s
