# A dead instance's stored heartbeat appears when the reader's clock is corrected, and costs one clear.
name: corrected-clock-clears-cache
seed: 1079494331
duration: 1242s
cluster:
  members: 2
  start: join
  stores: n0..n1
  uptime: 3h
faults:
  - {at: 279ms, leave: n0}
  - {at: 19066ms, for: 3935ms, job: n0, every: 62379ms, times: 2}
  - {at: 89074ms, for: 39s, set-clock: {who: n0, by: -456s}}
  - {at: 128391ms, for: 97s, set-clock: {who: n0, by: 22051s}}
  - {at: 160123ms, for: 888ms, leave: all}
  - {at: 150701ms, for: 1181ms, replace: n1}
  - {at: 152250ms, leave: n1}
  - {at: 152317ms, crash: n1}
  - {at: 152774ms, restart: n1}
  - {at: 152915526us, for: 2115ms, pause: n0}
  - {at: 155498ms, for: 179s, scale: {to: 1, leave: false, replace: false}}
workload:
  cache: {close-first: true, every: 1405ms, max-staleness-seconds: 2, regroup: false}
  until: 365s
expect:
  agreement: within 876s
