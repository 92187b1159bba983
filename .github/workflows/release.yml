# A tag such as v0.2.0 becomes a release, once all tests have passed: the program as one file that needs
# nothing else, for each kind of machine, in an archive with its checksum. `cargo binstall` finds them there.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  tag:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v6
      - name: The tag is the version of the workspace
        run: test "$GITHUB_REF_NAME" = "v$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml)"
  test:
    needs: tag
    uses: ./.github/workflows/test.yml
  page:
    needs: tag
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - name: Build the page from source, whatever is committed
        run: rm native/page/made-from && cargo lab-build
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: native/page
          include-hidden-files: true
          if-no-files-found: error
  build:
    needs: [test, page]
    strategy:
      matrix:
        os: [ubuntu-latest, ubuntu-24.04-arm, macos-latest, macos-15-intel, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - name: Remove the committed page
        shell: bash
        run: rm -r native/page
      - uses: actions/download-artifact@v8
        with:
          name: page
          path: native/page
      - run: cargo lab-release
      - uses: actions/upload-artifact@v7
        with:
          name: program-${{ matrix.os }}
          path: target/archives/*
          if-no-files-found: error
  release:
    needs: build
    runs-on: ubuntu-latest
    # Only here, where nothing of this repository runs, may anything be written.
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: program-*
          merge-multiple: true
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes slotscope-*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
