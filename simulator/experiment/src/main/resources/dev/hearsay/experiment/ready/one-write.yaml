name: one-write
about: >
  One write spreads among 1,000 members, in rounds of a second, with one partner a round. Set config.state.mode to
  push, pull, push-pull or push-then-pull, and compare the time until all members have the write. Exchanges
  also help a push, so set config.state.exchange=1h to see push alone.
headline: "The write reached all {members} members after {state-all.max}."
duration: 30s

cluster:
  members: 1000

config:
  forwardDelay: 1s
  state: {mode: push, fanout: 1, rounds: 16, round: 1s, exchange: 1s}

workload:
  state: {every: 1m, keys: 1, from: n0, start: 1s}

expect:
  state-delivered: at least 100 %
  state-versions: 1
