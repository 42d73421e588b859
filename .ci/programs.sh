# shellcheck shell=bash disable=SC2034 # install and check use these variables
# The programs that the tests meet.
real_peers=(serf prometheus-alertmanager)
browser=(chromium chromedriver)
# For tests that need several hosts, in network namespaces, and as clients of DNS and references for hashing.
network=(ip nft curl dig haproxy nginx openssl redis-server)
# For the tests of an agent in a container, of a clock that jumps, and of the README's snippet.
surroundings=(tini faketime gradle)
# For shell scripts, the alert rules (conda-forge's Prometheus lacks promtool), and the model of leases.
checkers=(shellcheck promtool spin gcc)
from_debian=("${real_peers[@]}" "${browser[@]}" "${network[@]}" "${surroundings[@]}" "${checkers[@]}")

# Debian has no Helm, Consul, Traefik, Nomad or Kubo, builds Prometheus without consul_sd_configs, and its Node.js is too old for MCP's
# conformance suite.
from_conda=(prometheus helm consul traefik nomad ipfs node)

cache=${XDG_CACHE_HOME:-$HOME/.cache}/hearsay-ci
conda=$cache/conda
kubernetes=$cache/kubernetes
python=$cache/safetensors/bin/python
# Debian leaves sbin off an ordinary user's PATH.
PATH=$conda/bin:$PATH:/usr/sbin

say() { printf '\n== %s\n' "$*"; }
