name: Test

on:
  push:
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet # apart from the runner's own SDKs, so that this one is used
      - name: Add the feed of ActorLab's packages
        env:
          FEED: ${{ vars.ACTORLAB_FEED }}
        run: dotnet nuget add source "${FEED:-$PWD/feed}" --name actorlab
      - name: Run the seeds, and the test on processes
        run: dotnet test
      # lab replay repeats a failed seed from its run.json.
      - name: Keep the failed runs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: lab-tests
          path: tests/bin/**/lab-tests/
