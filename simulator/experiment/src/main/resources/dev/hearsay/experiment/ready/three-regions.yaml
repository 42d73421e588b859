name: three-regions
about: >
  Three regions with a fast network inside and 40 to 90 ms between them, where 1 % of the packets is lost; then one
  region is cut off for a minute. With the WAN preset.
headline: "All regions agreed again {agreement} after the cut had healed."
duration: 8m

cluster:
  members: 60
  zones: {europe: 40 %, america: 40 %, asia: 20 %}

config:
  preset: wan

network:
  preset: lan
  between:
    - {zones: [europe, america], latency: 40ms..50ms, loss: 1 %}
    - {zones: [america, asia], latency: 60ms..90ms, loss: 1 %}
    - {zones: [europe, asia], latency: 70ms..90ms, loss: 1 %}

faults:
  - {at: 60s, for: 60s, partition: {between: zone asia}}

workload:
  events: {every: 5s, bytes: 100}

expect:
  agreement: within 4m
