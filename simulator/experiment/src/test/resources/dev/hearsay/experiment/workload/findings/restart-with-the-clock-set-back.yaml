# The facts of a process count, although those of its predecessor have later stamps.
name: restart-with-the-clock-set-back
seed: 1369294164
duration: 1434s
cluster:
  members: 3
  start: join
  stores: n0..n1
  uptime: 300d
network:
  bandwidth: 245 kB/s
faults:
  - {at: 64s, for: 413ms, scale: {to: 1, leave: true, replace: false}}
  - {at: 65044ms, for: 7559ms, scale: {to: 0, leave: true, replace: false}}
  - {at: 67160ms, for: 43s, set-clock: {who: n0, by: -365s}}
  - {at: 127160ms, leave: n0}
  - {at: 138948ms, for: 721ms, job: n0, every: 7123ms, times: 4}
workload:
  cache: {close-first: true, every: 268ms, max-staleness-seconds: 10, regroup: false}
  until: 192s
expect:
  agreement: within 876s
