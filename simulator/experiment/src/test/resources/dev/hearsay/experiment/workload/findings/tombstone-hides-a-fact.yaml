# An earlier process's tombstone had a greater stamp than a registration, and hid it until the next renewal.
name: tombstone-hides-a-fact
seed: 782362758
duration: 1024s
cluster:
  members: 3
  start: join
  stores: all
  uptime: 300d
faults:
  - {at: 709ms, for: 417ms, partition: {between: n0..n1}}
  - {at: 722ms, for: 134ms, leave: n2}
  - {at: 1403ms, for: 7818ms, set-clock: {who: n1, by: 18s}}
  - {at: 8439ms, for: 1208ms, full-restart: {leave: false, apart: 441ms}}
  - {at: 8742ms, for: 1536ms, set-clock: {who: n0, by: 88s}}
  - {at: 9110ms, for: 1084ms, slow: {who: n2, by: 253us}}
workload:
  services: {announced-restarts: 0 %, every: 16639ms, instances: 10}
  until: 41s
expect:
  agreement: within 876s
