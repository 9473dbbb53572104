# A thin wrapper around .ci/run. It passes actionlint, but has not been run on GitHub.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      command:
        type: string
        default: .ci/run

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    container:
      image: swift:6.3-bookworm
      # The tests start and kill many processes, so the container needs an init process to reap them.
      # The switch tests need namespaces and mounts of their own.
      options: --init --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The upgrade test builds the last release.
          fetch-depth: 0
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          scripts/install-dependencies python3 procps
      # GitHub never updates an existing cache, so each commit and command saves its own and starts from the latest one.
      - uses: actions/cache@v5
        with:
          path: ~/.cache/e164-build
          key: e164-build-${{ runner.arch }}-${{ github.sha }}-${{ inputs.command }}
          restore-keys: e164-build-${{ runner.arch }}-
      - run: $COMMAND
        env:
          COMMAND: ${{ inputs.command || '.ci/run' }}
