# Publishes the release that a tag names. RELEASING.md lists the settings and secrets.
# Maven Central never takes a version back, so the packages, the image and the chart are built and checked first.
name: Release

on:
  push:
    tags: ['v[0-9]*']
  # A run that is started by hand builds and signs, and publishes nothing.
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: release

defaults:
  run:
    shell: bash

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    environment: release
    outputs:
      version: ${{ steps.names.outputs.version }}
      registry: ${{ steps.names.outputs.registry }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Compare the pom with the tag and the repository
        id: names
        run: |
          fail() { echo "::error::$1"; exit 1; }
          version=$(sed -n 's|.*<revision>\(.*\)</revision>.*|\1|p' pom.xml)
          if [ "$GITHUB_EVENT_NAME" = push ]; then
            [[ $version != *-SNAPSHOT ]] || fail "The version $version is a snapshot. Set <revision> in pom.xml."
            [ "$GITHUB_REF_NAME" = "v$version" ] || fail "The tag is $GITHUB_REF_NAME, but pom.xml has the version $version."
            grep -qxF "version: $version" deploy/helm/hearsay/Chart.yaml || fail "Set the version $version in Chart.yaml."
            if grep -qx "## Unreleased" CHANGELOG.md; then fail "CHANGELOG.md still has the heading Unreleased. Replace it with $version."; fi
          fi
          deploy/set-owner --check --repository="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          echo "version=${version%-SNAPSHOT}" >>"$GITHUB_OUTPUT"
          echo "registry=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_OUTPUT"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          gpg-private-key: ${{ secrets.GPG_PRIVATE_KEY }}
          gpg-passphrase: MAVEN_GPG_PASSPHRASE
      - uses: ./.github/actions/maven
      - run: deploy/release -Psigned "-Drevision=$VERSION"
        env:
          VERSION: ${{ steps.names.outputs.version }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
      - run: deploy/check-bundle target/release/*-maven.zip
      - run: tests/recipes spring target/release/*-maven.zip
      - name: Add the chart, and sign the checksums
        run: |
          deploy/helm/package "$REGISTRY/hearsay" target/release
          cd target/release
          sha256sum hearsay* >SHA256SUMS
          gpg --batch --pinentry-mode loopback --passphrase-fd 0 --armor --detach-sign SHA256SUMS <<<"$PASSPHRASE"
        env:
          REGISTRY: ${{ steps.names.outputs.registry }}
          PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release

  image:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container:
      # The image gets the Debian release that builds it. The build mounts file systems.
      image: debian:12
      options: --privileged --init
    env:
      VERSION: ${{ needs.build.outputs.version }}
    steps:
      - name: Install the image's tools
        run: |
          apt-get -qq update
          apt-get -qq -y --no-install-recommends install ca-certificates git mmdebstrap umoci
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: target/release
      - name: Build the image of the release's tarball
        run: |
          mkdir target/image
          cp "target/release/hearsay-$VERSION.tar.gz" target/image
          deploy/image/build target/image
      - uses: actions/upload-artifact@v7
        with:
          name: image
          path: target/image/hearsay-image.tar

  central:
    if: github.event_name == 'push'
    needs: [build, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    environment: release
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          server-id: central
          server-username: CENTRAL_USERNAME
          server-password: CENTRAL_PASSWORD
          gpg-private-key: ${{ secrets.GPG_PRIVATE_KEY }}
          gpg-passphrase: MAVEN_GPG_PASSPHRASE
      - uses: ./.github/actions/maven
      # The plugin uploads only what its own run has built. The libraries are reproducible.
      - run: deploy/release -Psigned -DskipUpload=false
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}

  packages:
    needs: [build, central]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      VERSION: ${{ needs.build.outputs.version }}
      REGISTRY: ${{ needs.build.outputs.registry }}
      GH_TOKEN: ${{ github.token }}
    steps:
      # Each artifact gets a folder of its name.
      - uses: actions/download-artifact@v8
      - name: Push the image
        run: |
          export REGISTRY_AUTH_FILE=$RUNNER_TEMP/registry.json
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          skopeo copy oci-archive:image/hearsay-image.tar "docker://$REGISTRY/hearsay:$VERSION"
      - name: Push the chart
        run: |
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          helm push "release/hearsay-$VERSION.tgz" "oci://$REGISTRY/charts"
      - name: Publish the tarballs and the Debian package
        run: |
          gh release create "v$VERSION" release/* --repo "$GITHUB_REPOSITORY" --verify-tag --title "Hearsay $VERSION" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/v$VERSION/CHANGELOG.md)."

  site:
    needs: packages
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/site.yml
