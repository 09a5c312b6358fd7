name: install-tools
description: Installs the programs without which tests are skipped. The runner comes with Chromium, Firefox and geckodriver.

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version-file: .nvmrc
        cache: npm
    - uses: actions/setup-go@v7
      with:
        go-version-file: .go-version
        # The kit has no Go module at its root, and depends on none.
        cache: false
    - name: Install the strict sandbox, Redis, zsh and WebKit
      shell: bash
      # Ubuntu lets programs make namespaces of their own only where it's told to.
      run: |
        sudo apt-get update
        sudo apt-get install --yes bubblewrap redis-server zsh webkit2gtk-driver xvfb xauth
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
