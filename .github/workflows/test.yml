# Runs the kit's own checks. This file is for the kit's own repository: no handout has it.
name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: make test

  slow:
    name: slow suites, shard ${{ matrix.shard }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      # A failure in one shard says nothing about the others.
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
        with:
          # One suite compares the types with those of the last release.
          fetch-depth: 0
      - uses: ./.github/actions/install-tools
      - run: make build
      - name: Run this shard of the slow suites
        run: npm run jest:kit -- --selectProjects slow --shard=${{ matrix.shard }}/${{ strategy.job-total }}
        env:
          NODE_COMPILE_CACHE: ${{ github.workspace }}/.raftlab/compile-cache
