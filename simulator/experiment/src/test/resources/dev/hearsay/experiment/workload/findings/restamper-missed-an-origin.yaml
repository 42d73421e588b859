# The member that restamped had never seen the first writer, whose version a copy of a store held.
name: restamper-missed-an-origin
seed: 1054575426
duration: 2864s
cluster:
  members: 4
  stores: n0..n1
faults:
  - {at: 40s, for: 127s, set-clock: {who: n0..n3, by: 1500s}}
  - {at: 70s, for: 38s, leave: n2}
  - {at: 92s, for: 51s, leave: n1}
  - {at: 263s, for: 10s, partition: {between: n0}}
  - {at: 264s, for: 10s, restore: {who: n1, copied-at: 80s}}
workload:
  shared-data: {writes: 30}
  until: 364s
expect:
  agreement: within 2376s
