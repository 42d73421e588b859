name: short-jobs
about: >
  One machine runs short jobs that join, write 2,000 keys and leave at once. Each leave must hand over all that the job
  has written.
headline: "The jobs handed over all their writes, and the members agreed {agreement} after the last job."
duration: 10m

cluster:
  members: 6
  start: join

faults:
  - {at: 10s, crash: n5}
  - {at: 1m, for: 200ms, every: 30s, times: 5, job: n5}

workload:
  shared-data: {writes: 50, burst: 2000}
  until: 4m

expect:
  agreement: within 2m
