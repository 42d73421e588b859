# A new machine writes just after its clock is set back, and a store returns with a predecessor that it never saw.
name: predecessor-unknown-after-the-set-back
seed: 838098049
duration: 1490s
cluster:
  members: 4
  stores: all
faults:
  - {at: 73s, for: 155s, crash: n2..n3}
  - {at: 99s, for: 48s, set-clock: {who: n0..n1, by: -90s}}
  - {at: 102s, for: 2s, crash: n0..n1}
  - {at: 129s, for: 49s, leave: n0..n1}
  - {at: 89s, for: 6s, replace: n1}
workload:
  shared-data: {writes: 200}
  until: 209s
expect:
  agreement: within 876s
