# Subscriptions look expired to a publisher until its clock is set back.
name: subscriptions-read-ahead
seed: 422654714
duration: 5580s
cluster:
  members: 5
  start: join
  stores: all
  uptime: 1m
faults:
  - {at: 184388ms, for: 588s, set-clock: {who: n1, by: 3315s}}
  - {at: 205338ms, for: 145181ms, crash: n1}
  - {at: 830685ms, for: 527s, leave: n4}
workload:
  topics: {burst: 1, every: 5480ms, max-bytes: 100, resubscribe-every: 1d, topics: 1}
  until: 1388s
expect:
  agreement: within 876s
