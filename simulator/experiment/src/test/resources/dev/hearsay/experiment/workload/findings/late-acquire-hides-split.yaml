# A full executor delays onAcquire until the paused holder is back.
name: late-acquire-hides-split
seed: 516887282
duration: 1080s
cluster:
  members: 3
network:
  bandwidth: 556 kB/s
faults:
  - {at: 77s, for: 20s, pause: n1, every: 40s, times: 2}
  - {at: 128s, for: 10s, reject-tasks: n0}
  - {at: 130s, for: 1ms, leave: n1..n2}
workload:
  partitions: {state-bytes: 600000}
  until: 169s
expect:
  agreement: within 876s
