# A job's clock is behind that of its last run, so its heartbeats never show. Its leave must still clear the caches.
name: job-with-the-clock-set-back
seed: 1
duration: 3689s
cluster:
  members: 3
faults:
  - {at: 223758ms, for: 558ms, job: n2, every: 59760ms, times: 2}
  - {at: 279250ms, for: 11s, set-clock: {who: n2, by: -2491s}}
workload:
  cache: {close-first: true, every: 1809ms, max-staleness-seconds: 10}
  until: 321s
expect:
  agreement: within 876s
