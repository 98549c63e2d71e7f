name: etcd release
description: Puts an official release of etcd first on the PATH.
inputs:
  version:
    description: The release's tag.
    required: true
runs:
  using: composite
  steps:
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        GH_TOKEN: ${{ github.token }}
        VERSION: ${{ inputs.version }}
      run: |
        name=etcd-$VERSION-linux-amd64
        gh release download "$VERSION" --repo etcd-io/etcd --pattern "$name.tar.gz" --pattern SHA256SUMS
        sha256sum --check --ignore-missing SHA256SUMS
        tar -xzf "$name.tar.gz"
        echo "$PWD/$name" >>"$GITHUB_PATH"
