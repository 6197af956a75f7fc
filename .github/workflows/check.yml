# Runs ./check for each change, and ./check --full once a week. CONTRIBUTING.md says what the runners need.
name: check

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:
    inputs:
      full:
        description: Run ./check --full
        type: boolean

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  check:
    # GitHub stops a job on its own runners after 6 hours. FULL_CHECK_RUNNER names a self-hosted runner for longer ones.
    runs-on: ${{ (github.event_name == 'schedule' || inputs.full) && vars.FULL_CHECK_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: ${{ (github.event_name == 'schedule' || inputs.full) && 1440 || 90 }}
    container:
      image: debian:12
      # The tests mount disks. Loop devices that they create appear only in the host's /dev.
      options: --privileged --init --volume /dev:/dev
    env:
      FULL: ${{ (github.event_name == 'schedule' || inputs.full) && '--full' || '' }}
    steps:
      - name: Install Git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          # The compatibility tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      - name: Check
        run: .ci/run ${FULL:+"$FULL"}
      - name: Keep the reports
        if: ${{ failure() }}
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: |
            **/target/surefire-reports
            target/check
            target/test-times.tsv
            target/fuzz
