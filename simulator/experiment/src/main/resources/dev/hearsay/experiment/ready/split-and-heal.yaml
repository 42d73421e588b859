name: split-and-heal
about: >
  A partition cuts the cluster in two unequal parts for two minutes. Each side gives the other up; when the partition
  heals they find each other again by themselves.
headline: "The sides agreed on the members {agreement} after the split, and on the data after {state-merge}."
duration: 6m

cluster:
  members: 60
  zones: {east: 40 %, west: 60 %}

faults:
  - {at: 30s, for: 2m, partition: {between: zone east, and: zone west}}

workload:
  state: {every: 1s, keys: 50, bytes: 100}

expect:
  agreement: within 2m
