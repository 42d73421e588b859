name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  explore:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    container:
      # .ci/install names Debian's packages. The tests make network namespaces, and leave orphans to be reaped.
      image: debian:12
      options: --privileged --init
    env:
      LANG: C.UTF-8
    steps:
      # Node.js needs libatomic1. Debian's Maven only fetches the one that builds.
      - name: Install Git and Maven
        run: |
          apt-get -qq update
          apt-get -qq -y --no-install-recommends install ca-certificates git libatomic1 libc6-dev maven procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The system tests build the last release from its commit.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: ./.github/actions/maven
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-version: 2.9.0-0
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/install
      - run: tests/nightly
      - run: tests/explore --seed="$GITHUB_RUN_ID" 210
        if: ${{ !cancelled() }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: findings
          include-hidden-files: true
          path: |
            ~/.cache/hearsay-ci/logs
            tests/fuzz/src/test/resources
