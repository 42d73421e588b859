# Deleting a register's value that is stamped ahead must not delete its owner's next value.
name: register-set-beside-deletion-ahead
seed: 480200091
duration: 1793s
cluster:
  members: 4
  start: join
  uptime: 300d
faults:
  - {at: 473ms, for: 2948ms, cut-link: {between: n1, and: n0}}
  - {at: 997ms, for: 173ms, leave: n0}
  - {at: 997ms, for: 173ms, leave: n2..n3}
  - {at: 3960ms, for: 30s, set-clock: {who: n0..n3, by: 852s}}
workload:
  shared-data: {burst: 1773, writes: 466}
  until: 64s
expect:
  agreement: within 876s
