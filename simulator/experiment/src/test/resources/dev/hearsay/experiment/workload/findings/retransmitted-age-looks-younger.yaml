# Two states begin 2.6 s apart, and retransmissions delay the age of the older one by more than that.
name: retransmitted-age-looks-younger
seed: 986370204
duration: 938s
cluster:
  members: 4
  start: join
faults:
  - {at: 10s, for: 10s, partition: {between: n0}}
  - {at: 12213ms, for: 1051ms, crash: all}
  - {at: 22661ms, for: 8s, degrade: {who: n1, in: 59.6 %}}
workload:
  partitions: {every: 264ms, own-executor: true}
  until: 61s
expect:
  agreement: within 876s
