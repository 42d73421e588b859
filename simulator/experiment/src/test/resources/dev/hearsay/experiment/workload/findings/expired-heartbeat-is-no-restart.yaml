# All clocks leap ahead during a split. The heartbeat of the member that is cut off expires, and was taken for its restart.
name: expired-heartbeat-is-no-restart
seed: 1
duration: 934s
cluster:
  members: 3
faults:
  - {at: 1ms, for: 14s, set-clock: {who: n0..n2, by: -84930s}}
  - {at: 12s, for: 14s, partition: {between: n0}}
workload:
  cache: {regroup: false}
  until: 57s
expect:
  agreement: within 876s
