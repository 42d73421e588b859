# A member whose clock was ahead too had confirmed a process's facts, so they kept stamps that all others refuse.
name: facts-confirmed-ahead
seed: 245891266
duration: 2824s
cluster:
  members: 3
  start: join
  uptime: 3h
faults:
  - {at: 167213ms, for: 174s, set-clock: {who: n0, by: 999s}}
  - {at: 202493ms, for: 2494ms, crash: n0}
  - {at: 236813ms, for: 26s, set-clock: {who: n2, by: 265s}}
  - {at: 240351ms, for: 740ms, crash: all}
  - {at: 366813ms, for: 35s, set-clock: {who: n1, by: -251s}}
workload:
  cache: {close-first: false, every: 350ms, max-staleness-seconds: 2, regroup: true}
  until: 432s
expect:
  agreement: within 876s
