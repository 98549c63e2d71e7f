name: build

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, java: 25, command: ./lifeboat test }
          - { os: ubuntu-24.04, java: 25, command: ./lifeboat test, etcd: v3.7.5 }
          - { os: macos-15, java: 25, command: ./lifeboat test }
          - { os: windows-2025, java: 25, command: .\lifeboat.cmd test }
          # The newest JDK, without the gates as in a user's first start: they depend on the compiler's internals.
          - { os: ubuntu-24.04, java: 27, command: ./lifeboat test -Dgates=off }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: "${{ matrix.java }}", cache: maven }
      # Without etcd, the tests of that engine are skipped.
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends libpangoft2-1.0-0 shellcheck busybox etcd-server etcd-client prometheus strace
      - if: matrix.etcd
        uses: ./.github/actions/etcd-release
        with: { version: "${{ matrix.etcd }}" }
      - run: ${{ matrix.command }}
      - run: ${{ matrix.command }} --rest

  slow-tests:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      # The distribution's etcd, and an official release.
      matrix: { etcd: ["", v3.7.5] }
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25, cache: maven }
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends libpangoft2-1.0-0 shellcheck busybox etcd-server etcd-client prometheus strace
      - if: matrix.etcd
        uses: ./.github/actions/etcd-release
        with: { version: "${{ matrix.etcd }}" }
      - run: ./lifeboat test --all

  package:
    # A run by hand builds the packages too, so that a tag is not their first trial.
    if: github.event_name == 'workflow_dispatch' || (github.event_name == 'push' && github.ref_type == 'tag')
    needs: test
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, profile: portable, kind: zip }
          - { os: ubuntu-24.04, profile: package, kind: deb }
          - { os: macos-15, profile: package, kind: dmg, suffix: -arm64 }
          - { os: macos-15-intel, profile: package, kind: dmg, suffix: -x64 }
          - { os: windows-2025, profile: package, kind: msi }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run: { shell: bash }
    env:
      PROFILE: ${{ matrix.profile }}
      KIND: ${{ matrix.kind }}
      SUFFIX: ${{ matrix.suffix }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: { distribution: temurin, java-version: 25, cache: maven }
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends libpangoft2-1.0-0 fakeroot qemu-user
      - name: Build
        run: |
          version=$(sed -n 's|.*<revision>\(.*\)</revision>.*|\1|p' pom.xml)
          [ "$GITHUB_REF_TYPE" != tag ] || version=${GITHUB_REF_NAME#v}
          ./mvnw -B "-P$PROFILE" -DskipTests "-Drevision=$version" package
          mkdir files
          # jpackage gives both .dmg files the same name.
          for file in packaging/target/dist/*."$KIND"; do
            cp "$file" "files/$(basename "$file" ".$KIND")$SUFFIX.$KIND"
          done
          cp packaging/target/dist/*.cdx.json "files/lifeboat-$version-$KIND$SUFFIX.cdx.json"
      - name: Start the archive
        if: matrix.kind == 'zip'
        env:
          LIFEBOAT_JAVA_OPTS: -Dglass.platform=Headless -Dprism.order=sw
        run: |
          unzip -q files/*.zip -d "$RUNNER_TEMP/archive"
          "$RUNNER_TEMP"/archive/lifeboat-*/lifeboat doctor
          "$RUNNER_TEMP"/archive/lifeboat-*/lifeboat smoke
      - name: Install the Debian package
        if: matrix.kind == 'deb'
        run: |
          sudo apt-get install -y --no-install-recommends ./files/*.deb
          lifeboat doctor --json | tee "$RUNNER_TEMP/doctor.json"
          grep -q '"start_cache" : true' "$RUNNER_TEMP/doctor.json"
      - name: Install the disk image
        if: matrix.kind == 'dmg'
        run: |
          hdiutil attach -nobrowse -mountpoint "$RUNNER_TEMP/volume" files/*.dmg
          cp -R "$RUNNER_TEMP/volume/lifeboat.app" /Applications
          hdiutil detach "$RUNNER_TEMP/volume"
          /Applications/lifeboat.app/Contents/MacOS/lifeboat doctor
      - name: Install the Windows package
        if: matrix.kind == 'msi'
        shell: pwsh
        run: |
          $package = (Get-Item files\*.msi).FullName
          $installer = Start-Process msiexec -ArgumentList '/i', "`"$package`"", '/qn' -Wait -PassThru
          if ($installer.ExitCode -ne 0) { exit $installer.ExitCode }
          & "$env:LOCALAPPDATA\Lifeboat-Console\lifeboat-cli.exe" doctor
      - name: Run the image on an old processor
        if: matrix.kind == 'deb'
        run: sh packaging/linux/try-old-processor.sh packaging/target/image/lifeboat
      - uses: actions/upload-artifact@v7
        with: { name: "${{ matrix.kind }}${{ matrix.suffix }}", path: files, if-no-files-found: error }

  release:
    # One package that fails does not hold back the others. The draft then lacks its file.
    if: ${{ !cancelled() && github.event_name == 'push' && needs.package.result != 'skipped' }}
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with: { path: files, merge-multiple: true }
      - name: Draft the release
        working-directory: files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum -- lifeboat* >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Lifeboat ${GITHUB_REF_NAME#v}" --notes "" ./*
