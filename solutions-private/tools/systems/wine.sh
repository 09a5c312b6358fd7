#!/usr/bin/env bash
# wine.sh WINE NODE_EXE ARGS...: runs `node ARGS` in the kit's root, with Node for Windows under Wine.
# Node 26 aborts under Wine 8. Unless WINEPREFIX is set, Wine's drive is in .raftlab/windows.
set -euo pipefail
wine=$1 node=$2
shift 2
command -v "$wine" >/dev/null || { echo "$wine isn't a program. Name the one that starts Wine." >&2; exit 2; }
[ -f "$node" ] || { echo "$node isn't a file. Name the node.exe of Node's zip for Windows." >&2; exit 2; }

home=$PWD/.raftlab/windows
mkdir -p "$home"
scratch=$(mktemp -d)
trap 'rm -r "$scratch"' EXIT

# Lay out Node and this machine's npm as Node's installer does. npm's package is the same on every system.
npm_folder=$(dirname "$(dirname "$(realpath "$(command -v npm)")")")
mkdir -p "$scratch/nodejs/node_modules"
cp "$node" "$scratch/nodejs/node.exe"
cp -R "$npm_folder" "$scratch/nodejs/node_modules/npm"
cp "$npm_folder"/bin/{npm,npx}.cmd "$scratch/nodejs"

# The kit needs esbuild for Windows too. npm won't install a package for another system, but it can download one.
esbuild=@esbuild/win32-x64
archive=$(npm pack --silent --prefer-offline --pack-destination "$scratch" "$esbuild@$(node -p 'require("esbuild").version')")
mkdir -p "node_modules/$esbuild"
tar -xzf "$scratch/$archive" -C "node_modules/$esbuild" --strip-components=1

# The npm that started this script has left its settings, with the paths of Linux.
unset "${!npm_@}" NODE
# Wine reads the names of files in the encoding of the locale.
export LC_ALL=C.UTF-8 WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml='
export WINEPREFIX=${WINEPREFIX:-$home/drive} WINEPATH="Z:${scratch//\//\\}\\nodejs"

# Under Wine, Node can use files but not the pipes of Linux. tail shows the file while it grows.
touch "$scratch/input" "$scratch/output"
"$wine" "$scratch/nodejs/node.exe" "$@" <"$scratch/input" >"$scratch/output" 2>&1 &
tail -n +1 -f --pid=$! "$scratch/output"
wait $!
