# Everything that must hold before a change is accepted. `cargo lab-test` does the same on one machine.
name: test
on:
  push:
    branches: ["**"]
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  stages:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: lints, stages: format javascript clippy docs workflows }
          - { name: cross, stages: cross }
          - { name: page, stages: clippy-web bundle purity }
          - { name: units, stages: program unit seeds }
          - { name: peers, stages: program peers }
          - { name: tutorials, stages: program tutorials clients }
          - { name: browser, stages: program browser }
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    # Debian: what the tests need beside Rust, git and a C linker, they install from there.
    container:
      image: rust:1.95.0-bookworm
      # Tests of names and partitions make namespaces and mounts of their own.
      options: --privileged
    timeout-minutes: 90
    env:
      # The files belong to another user than the one in the container, and git asks whose they are.
      GIT_CONFIG_COUNT: 1
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
      - uses: actions/checkout@v6
      # From there come the test runner and the servers that Debian does not have yet.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      # Debian's Node.js 18 is too old for ioredis.
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - uses: Swatinem/rust-cache@v2
        with:
          shared-key: ${{ matrix.name }}
      - run: cargo lab-test ${{ matrix.stages }}
  # Among these tests: create a cluster, kill a master, see the failover.
  systems:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: Swatinem/rust-cache@v2
      - run: cargo test --locked --package slotscope
  semver:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          # The baseline is an earlier commit.
          fetch-depth: 0
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-semver-checks
      - run: cargo lab-test semver
  dependencies:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      # Known faults, licences, and crates from elsewhere: .cargo/deny.toml says what is accepted.
      - uses: EmbarkStudios/cargo-deny-action@v2
