# A leaver gives up on a paused heir that already has the state. That state wins when the heir resumes.
name: paused-taker-outlives-its-giver
seed: 1080578925
duration: 962s
cluster:
  members: 3
faults:
  - {at: 16463ms, for: 8996ms, reject-tasks: n1}
  - {at: 17217ms, for: 1422ms, leave: n1}
  - {at: 24379ms, for: 29863ms, pause: n2}
workload:
  partitions: {bystander: false, close-first: true, count: 4, every: 1392ms, merge: false, own-executor: false, service: false,
    state-bytes: 8}
  until: 85s
expect:
  agreement: within 876s
