# All but the voter are killed, so the holder ends without a release.
name: vote-never-expires
duration: 9m
cluster: {members: 5, start: join}
faults:
  - {at: 30s, crash: n1..n4}
workload:
  leases: {voters: 1, hold: 2s}
  until: 40s
