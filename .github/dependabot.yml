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
      # The starter is compiled against the oldest Spring Boot that it supports.
      - dependency-name: 'org.springframework*'
        update-types: ['version-update:semver-major']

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
