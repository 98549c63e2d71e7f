name: build

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, command: ./lifeboat test }
          - { os: macos-15, command: ./lifeboat test }
          - { os: windows-2025, command: .\lifeboat.cmd test }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: 25, cache: maven }
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends libpangoft2-1.0-0 shellcheck
      - run: ${{ matrix.command }}

  package:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, profile: portable, kind: zip }
          - { os: ubuntu-24.04, profile: package, kind: deb }
          - { os: macos-15, profile: package, kind: dmg }
          - { os: windows-2025, profile: package, kind: msi }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run: { shell: bash }
    env:
      PROFILE: ${{ matrix.profile }}
      KIND: ${{ matrix.kind }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: 25, cache: maven }
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends libpangoft2-1.0-0 fakeroot
      - name: Build
        run: |
          version=${GITHUB_REF_NAME#v}
          installer=$version
          # macOS accepts no version that starts with 0.
          [ "$KIND" != dmg ] || installer=${version#0.}
          ./mvnw -B "-P$PROFILE" -DskipTests "-Drevision=$version" -Dchangelist= "-Dinstaller.version=$installer" package
          mkdir files
          cp packaging/target/dist/*."$KIND" files
          cp packaging/target/dist/*.cdx.json "files/lifeboat-$version-$KIND.cdx.json"
      - name: Start the archive
        if: matrix.kind == 'zip'
        env:
          LIFEBOAT_JAVA_OPTS: -Dglass.platform=Headless -Dprism.order=sw
        run: |
          unzip -q files/*.zip -d "$RUNNER_TEMP/archive"
          "$RUNNER_TEMP/archive/lifeboat-${GITHUB_REF_NAME#v}/lifeboat" smoke
      - uses: actions/upload-artifact@v4
        with: { name: "${{ matrix.kind }}", path: files, if-no-files-found: error }

  release:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with: { path: files, merge-multiple: true }
      - name: Draft the release
        working-directory: files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum -- lifeboat* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Lifeboat ${GITHUB_REF_NAME#v}" --notes "" ./*
