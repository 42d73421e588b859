# A tombstone waits for the clock, and the store has no entry left by the writer of the deleted value.
name: writer-erased-from-store
seed: 402264483
duration: 1600s
cluster:
  members: 4
  stores: all
faults:
  - {at: 17s, for: 172s, crash: n2..n3}
  - {at: 68s, for: 158s, set-clock: {who: n0..n1, by: -200s}}
  - {at: 71s, for: 2s, crash: n0..n1}
  - {at: 113s, for: 36s, crash: n0..n1}
  - {at: 124s, for: 4s, replace: n0}
workload:
  shared-data: {writes: 200}
  until: 257s
expect:
  agreement: within 876s
