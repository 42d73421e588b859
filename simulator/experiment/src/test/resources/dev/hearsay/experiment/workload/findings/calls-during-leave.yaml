# Members leave while their handlers run.
name: calls-during-leave
seed: 1
duration: 300s
cluster:
  members: 4
faults:
  - {at: 20s, for: 120s, rolling-restart: {who: all, at-once: 1, every: 30s, down: 2s, leave: true, replace: false}}
workload:
  requests: {every: 100ms}
  until: 140s
expect:
  agreement: within 150s
