# A round trip above the protocol period is a fault, like loss.
name: acks-come-after-the-period
seed: 1
duration: 9s
cluster:
  members: 18
  start: join
config:
  preset: local
  confirmations: 1
  pushPullInterval: 1s
faults:
  - {at: 1s, network: {latency: 200ms..600ms, duplication: 1 %}}
