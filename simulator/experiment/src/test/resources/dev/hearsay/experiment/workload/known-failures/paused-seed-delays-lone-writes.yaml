# what it wrote alone has not spread at its first join
# needs: pause
name: paused-seed-delays-lone-writes
seed: 1006423446
duration: 2304s
cluster:
  members: 4
faults:
  - {at: 1s, for: 1395s, partition: {between: n0}}
  - {at: 164386ms, for: 20s, crash: n2}
  - {at: 520s, crash: n1}
  - {at: 520040ms, restart: n1}
  - {at: 520041642us, for: 1s, pause: n3}
workload:
  shared-data: {writes: 35}
  until: 1427s
expect:
  agreement: within 876s
