# An instance is killed unheard, and its successor's heartbeat arrives before the news of the restart.
name: successor-hides-unheard-crash
seed: 613981537
duration: 911s
cluster:
  members: 2
faults:
  - {at: 1ms, for: 3s, rolling-restart: {every: 2s, down: 1ms, leave: false, replace: true}}
workload:
  cache: {every: 1s}
  until: 34s
expect:
  agreement: within 876s
