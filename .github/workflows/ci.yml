# Prepares a hosted runner for .ci/run, which decides what is tested.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 70
    env:
      # The runner comes with Chrome and a JDK. Ubuntu's own Chromium is a snap.
      CHROMIUM_PATH: /usr/bin/google-chrome
    steps:
      # One commit is enough, because the earlier releases' data is checked in.
      - uses: actions/checkout@v6
        with:
          persist-credentials: false

      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm

      # Without Go, its tests would be skipped.
      - uses: actions/setup-go@v6
        with:
          go-version: 1.26.6
          cache: false

      # The runner's own is older, so the tests would fetch a third party's build from npm.
      - name: Install PostgreSQL from its makers' repository
        run: |
          sudo /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh -y
          sudo DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends postgresql-18

      # Ubuntu denies them to ordinary users, so the tests of that wall would be skipped.
      - name: Allow the sandbox its namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0

      # This limit is below the job's, so that a run that hangs still leaves its results.
      - run: .ci/run
        timeout-minutes: 60

      - name: Keep the failed tests' screenshots and traces
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results
          path: test-results
          if-no-files-found: ignore
          retention-days: 14
