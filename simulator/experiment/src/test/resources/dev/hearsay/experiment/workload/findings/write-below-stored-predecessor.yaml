# A write just after a restart lost to the value that a waiting entry had overwritten.
name: write-below-stored-predecessor
seed: 832065393
duration: 1215s
cluster:
  members: 2
  start: join
  stores: all
  uptime: 3h
faults:
  - {at: 720ms, for: 7502ms, restore: {who: n1, copied-at: 0s}}
  - {at: 722950us, for: 2257ms, pause: n0}
  - {at: 6871ms, leave: n1}
  - {at: 6927ms, crash: n1}
  - {at: 7194ms, restart: n1}
  - {at: 82794ms, for: 104s, set-clock: {who: n0, by: 111s}}
  - {at: 186794ms, for: 9949ms, block: n0}
  - {at: 188952ms, for: 2360ms, crash: n0}
workload:
  shared-data: {writes: 147}
  until: 227s
expect:
  agreement: within 876s
