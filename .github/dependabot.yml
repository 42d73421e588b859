version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      maven:
        patterns: ['*']
        update-types: [minor, patch]
    ignore:
      # Netty 4.1, which Hearsay is also tested with, gets only patches.
      - dependency-name: 'io.netty:*'
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      # tests/beside-grpc needs a gRPC that brings Netty 4.1, and simulator/spark the Netty of its Spark.
      - dependency-name: 'io.grpc:*'
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      - dependency-name: 'org.apache.spark:*'
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      # From 1.10, its authors rule out use by coding agents, which some contributors run the tests with.
      - dependency-name: 'net.jqwik:*'
        update-types: ['version-update:semver-major', 'version-update:semver-minor']

  - package-ecosystem: npm
    directories:
      - /.ci/linters
      - /tests/*/src/test/node
    schedule:
      interval: monthly
    groups:
      npm:
        patterns: ['*']
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
