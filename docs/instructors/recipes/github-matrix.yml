# Grades a class in parallel, with one runner for each number in the matrix.
#
# Save it as .github/workflows/grade.yml in a private repository that has the kit in kit/ and the submissions in class/.
# Store the text of the course's salt.txt in the repository's secret RAFTLAB_SALT.
name: grade

on: workflow_dispatch

permissions:
  contents: read

jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      # Keep the other runners going if one fails.
      fail-fast: false
      matrix:
        # --shard counts from 1.
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: kit/.nvmrc
      - uses: actions/setup-go@v7
        if: ${{ hashFiles('kit/.go-version') != '' }}
        with:
          go-version-file: kit/.go-version
          cache: false
      - name: Install the kit
        working-directory: kit
        run: npm ci
      - name: Install the sandbox
        # By default, Ubuntu doesn't let unprivileged programs create namespaces.
        run: |
          sudo apt-get update
          sudo apt-get install --yes bubblewrap
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Grade
        env:
          RAFTLAB_SALT: ${{ secrets.RAFTLAB_SALT }}
        run: |
          node kit/.raftlab/cli.js grade class --out grades --sandbox strict \
            --shard '${{ matrix.shard }}/${{ strategy.job-total }}'
      - name: Keep the grades
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: grades
          retention-days: 7
          # "Re-run failed jobs" writes it again.
          overwrite: true

  merge:
    needs: grade
    # A shard that exits with 2 lacks some grades, but still uploads the others. If a runner was lost, the
    # merge fails and lists the missing students: choose "Re-run failed jobs".
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: kit/.nvmrc
      - name: Install the kit
        working-directory: kit
        run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          path: shards
      - name: Merge
        run: node kit/.raftlab/cli.js merge shards/* --out grades
      - name: Keep the grades
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: grades
          path: grades
          retention-days: 7
          overwrite: true
