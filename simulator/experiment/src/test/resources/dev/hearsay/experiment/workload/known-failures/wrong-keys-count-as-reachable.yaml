# n2 is up and reachable, but declared dead
# needs: wrong-key-rollout pause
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
