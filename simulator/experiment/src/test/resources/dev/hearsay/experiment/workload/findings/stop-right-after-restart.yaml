# A process is told to stop while a member still lists the restart of the one before.
name: stop-right-after-restart
seed: 48813328
duration: 1011s
cluster:
  members: 6
  start: join
faults:
  - {at: 102s, for: 365ms, block: n0}
  - {at: 102023ms, for: 1ms, leave: n1}
  - {at: 102310ms, for: 1s, scale: {to: 0}}
workload:
  services: {announced-restarts: 25 %}
  until: 134s
expect:
  agreement: within 876s
