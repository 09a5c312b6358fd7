#!/usr/bin/env bash
# wine.sh ARGS...: runs `node ARGS` with the Node of .nvmrc for Windows, under Wine on Debian or Ubuntu.
# It keeps Wine's drive and Node in .raftlab/windows, and adds the Windows builds of native packages to node_modules.
set -euo pipefail
cd "$(dirname "$0")/../../.."
major=$(cat .nvmrc)

home=$PWD/.raftlab/windows
# Wine reads the names of files in the encoding of the locale.
export LC_ALL=C.UTF-8 WINEPREFIX=$home/drive WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml='
mkdir -p "$home"

packages=(wine wine64 binutils-mingw-w64-x86-64)
if ! dpkg -s "${packages[@]}" >/dev/null 2>&1; then
  [ "$(id -u)" = 0 ] || { echo "Install Wine and a linker first: sudo apt install ${packages[*]}" >&2; exit 3; }
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends "${packages[@]}" >/dev/null
fi
wine=$(dpkg -L wine64 | grep -m1 '/wine64$')

command -v micromamba >/dev/null || { echo "Install micromamba first." >&2; exit 3; }
[ -f "$home/node$major/node.exe" ] ||
  micromamba create --yes --quiet --prefix "$home/node$major" --platform win-64 --override-channels --channel conda-forge \
    "nodejs=$major" >/dev/null

# add NAME VERSION FOLDER: npm won't install a package for another system, but it can download the archive.
add() {
  [ -d "$3" ] && return
  local archive
  archive=$home/$(npm pack --silent --pack-destination "$home" "$1@$2")
  tar -xzf "$archive" -C "$home"
  mv "$home/package" "$3"
  rm "$archive"
}
for name in @esbuild/win32-x64 @unrs/resolver-binding-win32-x64-msvc; do
  add "$name" "$(node -p "require('./package-lock.json').packages['node_modules/$name'].version")" "node_modules/$name"
done

if [ ! -f "$home/ready" ]; then
  "$wine" winecfg -v win10 >/dev/null 2>&1
  # esbuild takes its random numbers from ProcessPrng. Wine 8 has only an older function that does the same, so build a stub
  # library that forwards to it.
  library=$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll
  if [ ! -f "$library" ]; then
    printf 'EXPORTS\nProcessPrng = advapi32.SystemFunction036\n' >"$home/forward.def"
    x86_64-w64-mingw32-as -o "$home/empty.o" /dev/null
    x86_64-w64-mingw32-ld --shared --entry 0 -o "$library" "$home/empty.o" "$home/forward.def"
  fi
  touch "$home/ready"
fi

# Under Wine, Node can write to files but not to Linux pipes. tail shows the file while it grows.
log=$(mktemp)
trap 'rm "$log"' EXIT
"$wine" "$home/node$major/node.exe" "$@" <"$home/ready" >"$log" 2>&1 &
tail -n +1 -f --pid=$! "$log"
wait $!
