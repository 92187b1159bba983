# What takes too long for each change: many more seeds of random faults, other ones each night.
name: night
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - uses: Swatinem/rust-cache@v2
      - name: Ten thousand seeds, from one that the number of the run gives
        run: |
          first=$((GITHUB_RUN_NUMBER * 10000))
          cargo run --locked --release -- sim --seeds "$first..$((first + 9999))"
