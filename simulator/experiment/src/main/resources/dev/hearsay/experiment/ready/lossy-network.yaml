name: lossy-network
about: >
  A network that loses packets all the time, and three processes that are killed in it. How much later is a failure
  known, what does it cost, and is anybody given up who is well? Vary it: --members 500 --set network.loss=10%
headline: "All noticed each kill within {detection-all.max}, with {false-failures} false failure reports."
duration: 4m

cluster:
  members: 100

network:
  loss: 5 %

faults:
  - {at: 60s, crash: random 3}

workload:
  events: {every: 2s, bytes: 100}

expect:
  false-failures: 0
  undetected: 0
  detection-all.max: at most 30s
  events-delivered: at least 99.9 %
