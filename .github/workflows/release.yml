# A tag such as v1.2.3 makes a release, with the packages and the built playground attached. See docs/internals/site.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: write

jobs:
  release:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet # apart from the runner's own SDKs, so that this one is used
      - run: .ci/release "$GITHUB_REF_NAME"
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes artifacts/*.nupkg artifacts/*.zip
        env:
          GH_TOKEN: ${{ github.token }}
