name: phi-accrual
about: >
  Members judge each other by heartbeats and phi accrual on a network with jitter, and one machine loses its power.
  Compare config.heartbeats.timeout=3s, a fixed timeout, and config.heartbeats.detector=swim.
headline: "All noticed the power cut after {detection-all.max}, with {false-suspicions} false suspicions."
duration: 2m

cluster:
  members: 20

config:
  heartbeats: {detector: heartbeat}

network:
  latency: 1ms..500ms

faults:
  - {at: 60s, power-off: n1}

expect:
  false-failures: 0
  detection-all.max: at most 30s
