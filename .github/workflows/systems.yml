# Tries the kit on each system. This file is for the kit's own repository: no handout has it.
name: systems

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  systems:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      # A failure on one system says nothing about the others.
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - name: Install the strict sandbox
        if: ${{ runner.os == 'Linux' }}
        # Ubuntu lets programs make namespaces of their own only where it's told to.
        run: |
          sudo apt-get update
          sudo apt-get install --yes bubblewrap
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Install the kit
        # As make does: no package needs its scripts.
        run: npm ci --ignore-scripts
      - name: Build it
        run: npm run build
      - name: Run the control in each sandbox
        run: npx --no-install raftlab doctor
      - name: Grade the class of the demo
        run: npm run demo
      - name: Run the commands of students and instructors
        run: npm run systems
