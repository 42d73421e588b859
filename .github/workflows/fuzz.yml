name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scenarios:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Run scenarios from a new seed
        run: ./hearsay sim fuzz -seed="$GITHUB_RUN_ID" -minutes=45 -members=100 -keep-going -out=target/findings
      - uses: actions/upload-artifact@v5
        if: always()
        with:
          if-no-files-found: ignore
          name: findings
          path: target/findings

  planted-faults:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: Build
        run: ./hearsay version
      - run: tests/planted/run

  system:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        # As in tests/gate: all three kinds of pool at once saturate two cores.
        pools: [group, "lone,soak"]
    container:
      # .ci/install names Debian's packages. The tests make network namespaces, and leave orphans to be reaped.
      image: debian:12
      options: --privileged --init
    env:
      LANG: C.UTF-8
    steps:
      - name: Install Git and Maven
        run: |
          apt-get -qq update
          apt-get -qq -y --no-install-recommends install ca-certificates git libc6-dev maven procps
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The system tests build the last release from its commit.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-version: 2.9.0-0
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/install
      - run: mvn -B -ntp -Pfull -DskipTests -pl deploy/packaging,examples/spring-orders -am package
      - run: tests/system/run --seed="$GITHUB_RUN_ID" --minutes=60 --earlier=last --pools=${{ matrix.pools }} --keep-going
      - run: tests/system/kubernetes
        if: ${{ !cancelled() && matrix.pools == 'group' }}
      - uses: actions/upload-artifact@v5
        if: failure()
        with:
          name: histories-${{ strategy.job-index }}
          path: target/system
