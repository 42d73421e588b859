# After a split, the owner took the losing copy over a slow link, and acquired it although the winner had been offered meanwhile.
# Demands: PARTITION_EXCLUSIVE from 40s
# Demands: STATE_ARRIVES from 182s
name: beaten-copy-overtakes-winner
seed: 1675661926
duration: 1185s
cluster:
  members: 4
  start: join
  zones: {a: 2, b: 2}
  stores: all
  uptime: 3h
network:
  bandwidth: 889 kB/s
  transport: proxied
faults:
  - {at: 363ms, for: 25896ms, pause: n1}
  - {at: 4814ms, for: 159ms, leave: all}
  - {at: 20302ms, for: 161s, full-restart: {leave: true, apart: 8250ms, empty: n1}}
  - {at: 20332225us, for: 5730ms, kill-proxy: n2}
workload:
  partitions: {bystander: false, close-first: false, count: 4, every: 1563ms, merge: false, own-executor: true, service: false,
    state-bytes: 8000000}
  until: 237s
expect:
  agreement: within 876s
