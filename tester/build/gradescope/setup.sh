#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder's image. The network is available then, and no submission is present.
set -euo pipefail

kit="${AUTOGRADER_ROOT:-/autograder}/source"
cd "$kit"

# The user that runs a submission must not be able to read the salt.
if [ -f salt ]; then chmod 600 salt; fi

# install_package NAME [NAME_FOR_DNF]
install_package() {
  if command -v apt-get > /dev/null; then
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$1" ca-certificates > /dev/null
  else
    dnf install -y -q "${2:-$1}"
  fi
}

command -v curl > /dev/null || install_package curl
# Node needs this library, which a small image lacks.
/sbin/ldconfig -p | grep -F libatomic.so.1 > /dev/null || install_package libatomic1 libatomic

if grep -qx strict options; then
  command -v bwrap > /dev/null || install_package bubblewrap
  if ! bwrap --unshare-all --unshare-user --ro-bind / / --proc /proc prlimit --version > /dev/null; then
    echo "This image can't run a strict sandbox. Build the bundle without --sandbox strict." >&2
    exit 1
  fi
fi

version="v$(cat node-version)"
archive="node-$version-linux-$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/').tar.gz"
if ! curl --fail --silent --show-error --location --retry 3 --output "$archive" "https://nodejs.org/dist/$version/$archive"; then
  echo "Node $version couldn't be downloaded. Build the autograder again." >&2
  exit 1
fi
if ! grep -F "  $archive" node-sums | sha256sum --check --status; then
  echo "$archive doesn't have the hash that this bundle pins. Build the autograder again." >&2
  exit 1
fi
mkdir -p node
tar -xzf "$archive" -C node --strip-components=1 --no-same-owner
rm "$archive"

node="$kit/node/bin/node"
if [ "$("$node" --version)" != "$version" ]; then
  echo "Node $version can't run on this image. Choose Ubuntu 22.04 or later." >&2
  exit 1
fi
echo "$node" > node-path

# The archive has its own npm.
PATH="$kit/node/bin:$PATH" npm ci --ignore-scripts --no-audit --no-fund --loglevel=error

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
