# A member with a wrong key declares one with the right key failed.
name: wrong-keys-count-as-reachable
seed: 462774353
duration: 919s
cluster:
  members: 3
faults:
  - {at: 1ms, for: 2s, wrong-key-rollout: all}
  - {at: 407136us, for: 1s, pause: n0}
  - {at: 1s, for: 40s, wrong-key-rollout: n1}
expect:
  agreement: within 876s
