name: Fuzz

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
        run: ./hearsay sim fuzz -seed="$GITHUB_RUN_ID" -minutes=45 -keep-going -out=target/findings
      - uses: actions/upload-artifact@v5
        if: failure()
        with:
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
