# what it wrote alone has not spread at its first join
# needs: degrade
name: lossy-seed-delays-lone-writes
seed: 1700430306
duration: 1028s
cluster:
  members: 3
  start: join
faults:
  - {at: 114s, for: 5237ms, leave: n2}
  - {at: 119s, for: 1s, degrade: {who: n1, out: 48 %}}
workload:
  shared-data: {expiring: 1 %}
  until: 151s
expect:
  agreement: within 876s
