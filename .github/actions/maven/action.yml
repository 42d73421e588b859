name: Set up Maven
description: Puts the Maven that Hearsay requires on the PATH. Any older Maven on the runner can fetch it.

runs:
  using: composite
  steps:
    - shell: bash
      # Outside the checkout, whose poms the older Maven may be unable to read.
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
      run: |
        mvn -B -ntp -q --strict-checksums dependency:unpack -DoutputDirectory=. \
          "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin"
        echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
