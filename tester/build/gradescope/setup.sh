#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder's image. The network is available then, and no submission is present.
set -euo pipefail

kit="${AUTOGRADER_ROOT:-/autograder}/source"
cd "$kit"

# The user that runs a submission must not be able to read the salt.
if [ -f salt ]; then chmod 600 salt; fi

install_package() {
  if command -v apt-get > /dev/null; then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$1" ca-certificates > /dev/null
  else
    dnf install -y -q "$1"
  fi
}

command -v npm > /dev/null || install_package npm

if grep -qx strict options; then
  command -v bwrap > /dev/null || install_package bubblewrap
  if ! bwrap --unshare-all --unshare-user --ro-bind / / --proc /proc prlimit --version > /dev/null; then
    echo "This image can't run a strict sandbox. Build the bundle without --sandbox strict." >&2
    exit 1
  fi
fi

# The lock file pins the Node version used for grading. The system's npm still runs on the system's Node, which may be as old
# as 12, because Debian's npm can't find its own packages under any other Node.
npm ci --ignore-scripts --no-audit --no-fund --loglevel=error

# An old npm installs the packages for every CPU architecture.
node="$kit/node_modules/node-linux-$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')/bin/node"
if [ "$("$node" --version)" != "v$(cat node-version)" ]; then
  echo "Node $(cat node-version) wasn't installed, or can't run on this image. Choose Ubuntu 22.04 or later." >&2
  exit 1
fi
echo "$node" > node-path

# Compile Go's standard library now, so that no submission has to wait for it.
if [ -d go ]; then
  chmod +x go/bin/go go/pkg/tool/*/*
  export PATH="$kit/go/bin:$PATH" GOROOT="$kit/go" GOCACHE="$kit/go-cache"
  CGO_ENABLED=0 GOOS=wasip1 GOARCH=wasm go list -e -export -trimpath std > /dev/null
  # The kit's program that reads Go runs on this machine itself.
  CGO_ENABLED=0 go list -export -trimpath encoding/json go/importer regexp > /dev/null
fi

# An image that can't grade fails here, before any student submits. This also fills the code caches.
"$node" .raftlab/cli.js doctor --memory "$(sed -n '/^--memory$/{n;p;}' options)"
