name: Check

on:
  push:
    branches: [main]
  pull_request:
  # A run that is started by hand is the release check, which contains the landing check.
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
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
      - run: .ci/run
        if: github.event_name != 'workflow_dispatch'
      - run: tests/gate
        if: github.event_name == 'workflow_dispatch'
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports
          include-hidden-files: true
          path: |
            **/target/*-reports
            ~/.cache/hearsay-ci/logs
            tests/browser/target/pictures

  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: ./.github/actions/maven
      - run: mvn -B -ntp -DskipTests -pl :hearsay-spring-boot-starter -am install
      - run: tests/recipes compose

  quick-start:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: ./.github/actions/maven
      - if: runner.os != 'Windows'
        run: ./hearsay version && tests/recipes java
      # On Linux, the job "check" runs these tests.
      - if: runner.os == 'macOS'
        run: tests/run --keep-going
      # The launcher needs a Unix shell.
      - if: runner.os == 'Windows'
        run: mvn -B -ntp -DskipTests -pl :hearsay-agent -am package
      - if: runner.os == 'Windows'
        run: python tests/recipes java
