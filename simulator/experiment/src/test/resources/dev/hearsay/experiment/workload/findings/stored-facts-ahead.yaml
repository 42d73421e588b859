# A member restarts from its store with its clock behind. The others must hear its new facts.
name: stored-facts-ahead
seed: 1406143503
duration: 1236s
cluster:
  members: 3
  stores: all
faults:
  - {at: 1s, set-clock: {who: n2, by: -326s}}
  - {at: 1s, for: 1s, leave: all}
workload:
  cache: {regroup: false}
  until: 33s
expect:
  agreement: within 876s
