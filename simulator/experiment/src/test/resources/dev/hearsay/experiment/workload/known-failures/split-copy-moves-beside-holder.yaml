# partition 16 has two holders
# needs: zones restart partition
name: split-copy-moves-beside-holder
seed: 5124882
duration: 240s
cluster:
  members: 78
  start: join
  seeds: n0..n2
  zones: {a: 26, b: 26, c: 26}
network:
  between: [{zones: [a, b], latency: 44ms}, {zones: [b, c], latency: 63ms}, {zones: [c, a], latency: 57ms}]
faults:
  - {at: 0s, power-off: n22..n25}
  - {at: 0s, power-off: n48..n51}
  - {at: 0s, power-off: n74..n77}
  - {at: 17939ms, restart: n22}
  - {at: 19698ms, leave: n5}
  - {at: 19851ms, restart: n48}
  - {at: 21610ms, leave: n31}
  - {at: 20023ms, restart: n74}
  - {at: 21782ms, leave: n57}
  - {at: 22003ms, restart: n23}
  - {at: 23762ms, leave: n6}
  - {at: 22067ms, restart: n49}
  - {at: 23826ms, leave: n32}
  - {at: 23212ms, restart: n75}
  - {at: 24971ms, leave: n58}
  - {at: 24449ms, restart: n24}
  - {at: 26208ms, leave: n7}
  - {at: 24507ms, restart: n50}
  - {at: 26266ms, leave: n33}
  - {at: 26063ms, restart: n76}
  - {at: 27822ms, leave: n59}
  - {at: 27658ms, restart: n25}
  - {at: 29417ms, leave: n8}
  - {at: 28369ms, restart: n51}
  - {at: 30128ms, leave: n34}
  - {at: 29444ms, restart: n77}
  - {at: 31203ms, leave: n60}
  - {at: 24599ms, partition: {between: zone a}, for: 24792ms}
workload:
  partitions: {bystander: false, close-first: false, count: 200, every: 1653ms, merge: false, own-executor: false, service: false,
    state-bytes: 8}
  until: 80s
