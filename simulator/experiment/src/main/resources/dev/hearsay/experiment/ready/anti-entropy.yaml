name: anti-entropy
about: >
  Gossip is nearly switched off: a member tells one other member once, and a fifth of the packets is lost. Comparisons
  between pairs of members must deliver every write all the same.
headline: "{state-delivered} of the writes arrived, and reached the last member within {state-all.max}."
duration: 60s

cluster:
  members: 100

config:
  state: {mode: push, fanout: 1, rounds: 1}

network:
  loss: 20 %

workload:
  state: {every: 1s, keys: 1000, until: 20s}

expect:
  state-delivered: at least 100 %
  state-versions: 1
