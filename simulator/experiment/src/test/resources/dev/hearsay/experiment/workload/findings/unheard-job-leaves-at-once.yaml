# n2's second process lives between two of n0's looks, with its clock set back. Only its incarnation shows that it ran.
name: unheard-job-leaves-at-once
seed: 1
duration: 1510s
cluster:
  members: 3
faults:
  - {at: 1s, for: 1ms, job: n2, every: 1s, times: 2}
  - {at: 1s, set-clock: {who: n2, by: -600s}}
workload:
  cache: {max-staleness-seconds: 1}
  until: 33s
expect:
  agreement: within 876s
