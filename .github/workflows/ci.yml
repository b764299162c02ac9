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
    timeout-minutes: ${{ matrix.part && 360 || 90 }}
    # Weekly or on request, each weekly part gets a job too.
    strategy:
      fail-fast: false
      matrix:
        part: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request') && '[""]'
          || '["", "algorithms", "lab", "specs", "applications", "mutants", "packages", "wine", "manual"]') }}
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
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # .ci/new-files reads the history
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
      - uses: mamba-org/setup-micromamba@v3
        if: matrix.part == 'wine'
      - run: .ci/run ${{ matrix.part && '--weekly' }} ${{ matrix.part }}

  # A job of its own, because a new advisory can fail it for any commit. It also fails if the advisories cannot be fetched.
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet # apart from the runner's own SDKs, so that this one is used
      - name: Look for packages with known vulnerabilities
        run: dotnet restore -p:NuGetAudit=true -p:NuGetAuditMode=all -warnaserror

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - run: git config --global core.longpaths true
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet # apart from the runner's own SDKs, so that this one is used
      - name: Start a lab, break it, and end it
        run: |
          dotnet run --project src/ActorLab.Lab -- up --detach
          PATH=$PWD/src/ActorLab.Lab/bin/Debug/net11.0:$PATH
          pbm partition split 'n1,n2|n3,n4,n5'
          pbm raft put colour blue --node n4 --timeout 30s
          pbm partition heal
          pbm node pause n2
          pbm node resume n2
          pbm raft get colour --node n1 --timeout 30s | grep blue
          lab down
      - run: dotnet test
