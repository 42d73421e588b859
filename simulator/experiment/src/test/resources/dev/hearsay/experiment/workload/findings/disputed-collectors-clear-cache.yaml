# After a split, instances disagree about the collectors. Their caches must hit again.
name: disputed-collectors-clear-cache
seed: 1822729407
duration: 1224s
cluster:
  members: 6
  start: join
  zones: {a: 1, b: 4, c: 1}
  stores: all
  uptime: 1m
faults:
  - {at: 17s, for: 146s, set-clock: {who: n3, by: -11166s}}
  - {at: 16959ms, for: 82ms, crash: n3}
  - {at: 140879ms, for: 44242ms, crash: n3}
  - {at: 163229ms, for: 27965ms, restore: {who: n3, copied-at: 152780ms}}
  - {at: 52320ms, for: 408ms, crash: n0..n2}
  - {at: 52320ms, for: 408ms, crash: n4..n5}
  - {at: 164797ms, for: 4830ms, full-restart: {leave: true, apart: 5941ms}}
  - {at: 208318ms, for: 98s, partition: {between: n4..n5}}
  - {at: 218088ms, for: 343ms, leave: all}
  - {at: 306607ms, for: 1550ms, partition: {between: n2}}
  - {at: 306857ms, for: 131ms, crash: n2}
  - {at: 308481ms, for: 7870ms, network: {loss: 0.5 %}}
workload:
  cache: {close-first: false, every: 246ms, max-staleness-seconds: 2, regroup: false}
  until: 347s
expect:
  agreement: within 876s
