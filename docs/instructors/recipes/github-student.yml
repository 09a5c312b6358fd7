# Tests each push to a student's repository. Put it into the handout as .github/workflows/test.yml,
# with git add --force, before students copy it.
name: test

on: [push, workflow_dispatch]

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - uses: actions/setup-go@v7
        if: ${{ hashFiles('.go-version') != '' }}
        with:
          go-version-file: .go-version
          cache: false
      - name: Install the tester
        run: npm ci --no-audit --no-fund
      - name: Check what the grader will accept
        run: npm run submit-check
      - name: Test Lab 2A
        # The output also appears on the run's summary page.
        run: |
          set -o pipefail
          {
            echo '```text'
            code=0
            npm run --silent test-2a 2>&1 || code=$?
            echo '```'
            exit $code
          } | tee -a "$GITHUB_STEP_SUMMARY"
