# shellcheck shell=bash disable=SC2034 # the scripts that read this file use these variables
# The programs that the tests meet.
real_peers=(serf prometheus-alertmanager)
browser=(chromium chromedriver firefox-esr)
# For tests that need several hosts, in network namespaces, and as clients of DNS and references for hashing.
network=(ip nft curl dig haproxy nginx openssl redis-server)
# For the tests of an agent in a container, of a clock that jumps, of fsync, of READY=1, and of completion.
surroundings=(tini faketime strace systemd-notify zsh)
# For shell scripts, the alert rules (conda-forge's Prometheus lacks promtool), and the model of leases.
checkers=(shellcheck promtool spin gcc)
# For building the container image.
image=(mmdebstrap umoci)
# Debian 12 determines their versions. Its archive drops a build after a security update, so an exact pin would break.
from_debian=("${real_peers[@]}" "${browser[@]}" "${network[@]}" "${surroundings[@]}" "${checkers[@]}" "${image[@]}")

# Debian has no Helm, Consul, Traefik, Nomad or Kubo, builds Prometheus without consul_sd_configs, and its Gradle does not run
# on Java 25.
from_conda=(prometheus helm consul traefik nomad ipfs gradle)

# The packages of each conda environment. They are pinned, so that a program's new release cannot fail a change.
declare -A pinned=(
    [conda]='prometheus=2.34.0 kubernetes-helm=4.2.0 consul=1.7.3 traefik=3.7.1 nomad=1.11.3 kubo=0.40.1'
    [kubernetes]='kubernetes-server=1.34.3 kubernetes-client=1.34.3 etcd=3.4.16'
    # Apart from the others, so that its Python stays off the PATH.
    [safetensors]='safetensors=0.7.0 numpy=2.5.5 python=3.14.8 nomkl'
    # Its only dependency is a JDK, which would hide the machine's on the PATH.
    [gradle]='--no-deps gradle=9.3.1'
    [actionlint]='actionlint=1.7.12'
    [mypy]='mypy=2.3.0'
    [ruff]='ruff=0.16.9'
)

cache=${XDG_CACHE_HOME:-$HOME/.cache}/hearsay-ci
conda=$cache/conda
kubernetes=$cache/kubernetes
python=$cache/safetensors/bin/python
# Debian leaves sbin off an ordinary user's PATH.
PATH=$conda/bin:$cache/gradle/bin:$PATH:/usr/sbin

# Creates that conda environment, unless it has its pinned packages already.
install_pinned() {
    local folder=$cache/$1 packages
    if [ "$(cat "$folder/pinned" 2>/dev/null)" != "${pinned[$1]}" ]; then
        read -ra packages <<<"${pinned[$1]}"
        rm -rf "$folder"
        micromamba create -q -y -p "$folder" -c conda-forge "${packages[@]}"
        echo "${pinned[$1]}" >"$folder/pinned"
    fi
}

say() { printf '\n== %s\n' "$*"; }
