# Runs the tests that are too slow for every push. This file is for the kit's own repository: no handout has it.
name: long

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          # Some suites use earlier releases.
          fetch-depth: 0
      - uses: ./.github/actions/install-tools
      - run: make test-long
