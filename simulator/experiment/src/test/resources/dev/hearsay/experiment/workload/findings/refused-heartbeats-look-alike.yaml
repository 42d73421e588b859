# A cache stays bypassed while it refuses heartbeats whose stamps all lie in one millisecond.
name: refused-heartbeats-look-alike
seed: 964934513
duration: 1500s
cluster:
  members: 3
  start: join
  stores: n0..n1
  uptime: 1m
faults:
  - {at: 415750ms, for: 53s, set-clock: {who: n0, by: 1462s}}
  - {at: 425214ms, for: 1564ms, leave: n0}
  - {at: 435890ms, for: 109s, set-clock: {who: n0, by: 706s}}
workload:
  cache: {close-first: false, every: 350ms, max-staleness-seconds: 10, regroup: false}
  until: 575s
expect:
  agreement: within 876s
