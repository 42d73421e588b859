name: flow-control
about: >
  One member writes 100 kB a second, and may send only 50 kB a second. Flow control must pace the
  sending, and refuse what the backlog cannot hold. Every accepted write must arrive.
headline: "Flow control refused {state-refused} writes, and delivered {state-delivered} of the {state-writes} that it accepted."
duration: 60s

cluster:
  members: 10

config:
  state: {bytesPerSecond: 50000, peerBytesPerSecond: 50000, maxBacklogBytes: 100000}

workload:
  state: {every: 10ms, keys: 100000, bytes: 1000, from: n0, until: 21s}

expect:
  state-refused: at least 1
  state-delivered: at least 100 %
  false-failures: 0
