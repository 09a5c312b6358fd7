# A class, graded by as many runners as the matrix has numbers.
#
# For a private repository with the kit in kit/ and the submissions in class/, a folder each, as .github/workflows/grade.yml.
# The secret RAFTLAB_SALT of that repository is the salt: what `raftlab salt` prints.
name: grade

on: workflow_dispatch

permissions:
  contents: read

jobs:
  grade:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      # One runner's bad luck is no reason to give the others up.
      fail-fast: false
      matrix:
        # From 1, as --shard counts.
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version-file: kit/.nvmrc
      - name: Install the kit
        working-directory: kit
        run: npm ci
      - name: Install the sandbox
        # Ubuntu lets programs make namespaces of their own only where it's told to.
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
        uses: actions/upload-artifact@v4
        with:
          name: shard-${{ matrix.shard }}
          path: grades
          retention-days: 7
          # "Re-run failed jobs" writes it again.
          overwrite: true

  merge:
    needs: grade
    # A shard that ends with 2 has a submission without a grade, and the grades of the others. If a runner was lost, the
    # merge fails and names its students: choose "Re-run failed jobs".
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version-file: kit/.nvmrc
      - name: Install the kit
        working-directory: kit
        run: npm ci
      - uses: actions/download-artifact@v4
        with:
          pattern: shard-*
          path: shards
      - name: Merge
        run: node kit/.raftlab/cli.js merge shards/* --out grades
      - name: Keep the grades
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: grades
          path: grades
          retention-days: 7
          overwrite: true
