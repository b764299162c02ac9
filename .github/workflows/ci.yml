name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}-${{ github.event_name }}
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    # As root on Debian, .ci/install adds Chromium, etcd and PostgreSQL. The init process reaps the nodes that tests kill.
    container:
      image: debian:12
      options: --init
    steps:
      - name: Install the tools
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates curl gcc git jq libc6-dev libicu72 procps python3
          git config --global --add safe.directory '*'
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # .ci/new-files reads the history
      - uses: actions/setup-dotnet@v4
        with:
          dotnet-version: 10.0.x
      - name: Build and test
        if: github.event_name == 'push' || github.event_name == 'pull_request'
        timeout-minutes: 120
        run: .ci/run
      - name: Build and test everything, weekly or on request
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/run --weekly
      - name: Type all commands of the manual, weekly or on request
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/manual
