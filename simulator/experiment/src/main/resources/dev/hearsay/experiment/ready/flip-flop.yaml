name: flip-flop
about: >
  One member in a hundred hears nothing for 20 seconds, then everything for 20 seconds, again and again: Rapid's
  one-way flip-flop (ATC 2018). No healthy member may be given up because of it; the one that flips is damped, and trusted again when it has held still for 45 seconds.
headline: "Healthy members made {false-failures-well} false failure reports, and all agreed {agreement} after the last flip."
duration: 14m

cluster:
  members: 100

faults:
  - {at: 30s, for: 20s, every: 40s, times: 8, cut: {from: rest, to: 1 %}}

expect:
  agreement: within 8m
  false-failures-well: 0
