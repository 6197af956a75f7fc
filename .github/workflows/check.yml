# Runs ./check for each change on x86-64 and arm64, ./check --explore each night, and ./check --full once a week. CONTRIBUTING.md says what the runners need.
name: check

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * 6' # --full
    - cron: '47 1 * * *' # --explore
  workflow_dispatch:
    inputs:
      tier:
        description: The tier of ./check
        type: choice
        options: [default, full, explore]

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  # Lists the arguments of ./check for each job: --only with one part, --explore, or --full with one group of parts.
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      arguments: ${{ steps.groups.outputs.arguments || steps.explore.outputs.arguments || '["--only lint", "--only modules", "--only interop"]' }}
    steps:
      - if: ${{ github.event.schedule == '17 2 * * 6' || inputs.tier == 'full' }}
        uses: actions/checkout@v5
        with:
          persist-credentials: false
      - if: ${{ github.event.schedule == '17 2 * * 6' || inputs.tier == 'full' }}
        id: groups
        shell: bash
        run: |
          arguments=$(./check --full --list | grep -o '^[a-z][^/ ]*' | uniq | jq -R '"--full " + .' | jq -cs .)
          echo "arguments=$arguments" >>"$GITHUB_OUTPUT"
      - if: ${{ github.event.schedule == '47 1 * * *' || inputs.tier == 'explore' }}
        id: explore
        run: echo 'arguments=["--explore 4h"]' >>"$GITHUB_OUTPUT"

  check:
    name: ./check ${{ matrix.arguments }}${{ matrix.arm64 && ' on arm64' || '' }}
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        arguments: ${{ fromJSON(needs.plan.outputs.arguments) }}
        # Many of the long suites need an x86 host.
        arm64: ${{ fromJSON(contains(needs.plan.outputs.arguments, '--only') && '[false, true]' || '[false]') }}
        exclude: [{arguments: --only lint, arm64: true}]
    # GitHub stops a job on its own runners after 6 hours. FULL_CHECK_RUNNER names a self-hosted runner for longer ones.
    runs-on: ${{ matrix.arm64 && 'ubuntu-24.04-arm' || !startsWith(matrix.arguments, '--only') && vars.FULL_CHECK_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: ${{ startsWith(matrix.arguments, '--only') && 90 || 1440 }}
    container:
      image: debian:12
      # The tests mount disks. Loop devices that they create appear only in the host's /dev.
      options: --privileged --init --volume /dev:/dev
    env:
      ARGUMENTS: ${{ matrix.arguments }}
    steps:
      - name: Install Git and curl
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git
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
      - uses: actions/setup-node@v5
        with:
          node-version: '26'
      - name: Install Maven
        env:
          VERSION: 3.10.3
          SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
        run: |
          curl -fsS -o /tmp/maven.tar.gz "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$VERSION/apache-maven-$VERSION-bin.tar.gz"
          echo "$SHA512  /tmp/maven.tar.gz" | sha512sum --check
          tar -xf /tmp/maven.tar.gz -C /opt
          echo "/opt/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
      - name: Check
        run: echo "$ARGUMENTS" | xargs .ci/run
      - name: Build and try the package
        if: ${{ matrix.arm64 && matrix.arguments == '--only modules' }}
        run: |
          ./package deb
          apt-get install -y --no-install-recommends ./dist/intarsia_*.deb
          intarsia demo
      - name: Keep the reports
        if: ${{ failure() }}
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ strategy.job-index }}
          path: |
            target/check
            target/full
            target/explore
            target/fuzz
            !target/**/*classes
