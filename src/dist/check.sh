#!/bin/sh
# Runs the drill of the README with each package of target/dist, outside the clone. Those that include Java are installed in
# clean roots without it. Needs root.
set -eu
cd "$(dirname "$0")/../.."
dist=$PWD/target/dist
topology=$PWD/topologies/stretch.yaml
release=nats-server/$(sed -n 's/^ *server_version: *//p' "$topology")
cache=${XDG_CACHE_HOME:-$HOME/.cache}/stretchc
drill='drill stretch.yaml --scenario recover --ports 30000'
work=$(mktemp -d)
trap 'umount "$work"/*/proc 2>/dev/null || true; rm -rf "$work"' EXIT

(cd "$dist" && sha256sum --quiet -c SHA256SUMS)
image=$work/image-layout
mkdir "$image"
tar -xf "$dist"/*-image.tar -C "$image"

# blob DIGEST
blob() { echo "$image/blobs/sha256/$1"; }
digests() { grep -o 'sha256:[0-9a-f]*' "$1" | cut -d: -f2; }
manifest=$(blob "$(digests "$image/index.json")")
base=$(digests "$manifest" | sed -n 2p)
program=$(digests "$manifest" | sed -n 3p)

# try NAME PROGRAM: uses the program that was installed in the root NAME
try() {
  root=$work/$1
  mkdir -p "$root/proc" "$root/dev" "$root/tmp" "$root/work"
  mount -t proc proc "$root/proc"
  [ -e "$root/dev/null" ] || mknod -m 666 "$root/dev/null" c 1 3
  [ -e "$root/dev/urandom" ] || mknod -m 444 "$root/dev/urandom" c 1 9
  cp "$topology" "$root/work"
  inside() { chroot "$root" /usr/bin/env -i HOME=/root PATH=/usr/bin:/bin sh -c "cd /work && $*"; }
  echo "$1: $(inside "$2" --version)"
  begin=$(date +%s%N)
  inside "$2" compile stretch.yaml
  echo "$1: first compile in $((($(date +%s%N) - begin) / 1000000)) ms"
  mkdir -p "$root/root/.cache/stretchc/nats-server"
  cp -r "$cache/$release" "$root/root/.cache/stretchc/nats-server"
  inside "$2" "$drill"
  umount "$root/proc"
}

# clean NAME: a root with a shell and the C library
clean() {
  mkdir "$work/$1"
  tar -xzf "$(blob "$base")" -C "$work/$1"
}

# This drill also fetches the nats-server for the others.
mkdir "$work/portable"
tar -xzf "$dist/$(basename "$dist"/*.cdx.json .cdx.json).tar.gz" -C "$work/portable"
cp "$topology" "$work/portable"
echo "portable: $("$work"/portable/stretchc-*/stretchc --version)"
(cd "$work/portable" && sh -c "./stretchc-*/stretchc $drill")

clean image
tar -xzf "$(blob "$program")" -C "$work/image"
try image /usr/bin/stretchc
inside 'restic version && curl --version >/dev/null && grep -q CERTIFICATE /etc/ssl/certs/ca-certificates.crt'

clean archive
mkdir -p "$work/archive/opt"
tar -xzf "$dist"/*-linux-*.tar.gz -C "$work/archive/opt"
try archive "/opt/stretchc-*/stretchc"

clean deb
dpkg --root="$work/deb" --force-depends -i "$dist"/*.deb >/dev/null 2>&1
try deb stretchc
