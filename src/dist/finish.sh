#!/bin/sh
# Adds to the packages in target/dist what no Maven plugin builds here: the Homebrew formula, the container image and the
# checksums. Jib would need a base image from a registry; this image is built from Debian's packages by mmdebstrap.
# Usage: finish.sh VERSION TIME
set -eu
cd "$(dirname "$0")/../.."
version=$1
time=$2
SOURCE_DATE_EPOCH=$(date -d "$time" +%s)
export SOURCE_DATE_EPOCH LC_ALL=C TZ=UTC
umask 022

dist=$PWD/target/dist
name=stretchc-$version
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
image=$work/image

digest() { sha256sum "$1" | cut -d' ' -f1; }

# add_blob FILE TYPE: moves a file into the image and prints its OCI descriptor
add_blob() {
  sum=$(digest "$1")
  echo "{\"mediaType\":\"application/vnd.oci.image.$2\",\"digest\":\"sha256:$sum\",\"size\":$(wc -c <"$1")}"
  mv "$1" "$image/blobs/sha256/$sum"
}

# The image has two layers: Debian's shell, C library, kubectl and the programs of stretchc-backup.sh, and the content
# of our Debian package.
build_image() {
  mkdir -p "$image/blobs/sha256"
  # shellcheck disable=SC2016
  mmdebstrap --quiet --variant=extract --include=base-files,dash,coreutils,libc-bin,libstdc++6,kubectl \
    --include=restic,curl,grep,ca-certificates \
    --extract-hook='cat "$1"/usr/share/ca-certificates/mozilla/*.crt >"$1/etc/ssl/certs/ca-certificates.crt"' \
    stable "$work/base.tar"
  dpkg-deb --fsys-tarfile "$dist"/*.deb >"$work/program.tar"
  ids="\"sha256:$(digest "$work/base.tar")\",\"sha256:$(digest "$work/program.tar")\""
  gzip -9n "$work/base.tar" "$work/program.tar"
  layers="$(add_blob "$work/base.tar.gz" layer.v1.tar+gzip),$(add_blob "$work/program.tar.gz" layer.v1.tar+gzip)"
  cat >"$work/config" <<END
{"architecture":"$(dpkg --print-architecture)","os":"linux","created":"$time",
"config":{"Entrypoint":["/usr/bin/stretchc"],"WorkingDir":"/work","Env":["PATH=/usr/bin:/bin","LC_ALL=C.UTF-8"]},
"rootfs":{"type":"layers","diff_ids":[$ids]}}
END
  echo "{\"schemaVersion\":2,\"config\":$(add_blob "$work/config" config.v1+json),\"layers\":[$layers]}" >"$work/manifest"
  echo "{\"schemaVersion\":2,\"manifests\":[$(add_blob "$work/manifest" manifest.v1+json)]}" >"$image/index.json"
  echo '{"imageLayoutVersion":"1.0.0"}' >"$image/oci-layout"
  tar --sort=name --format=gnu --mtime="$time" --owner=0 --group=0 --numeric-owner \
    -C "$image" -cf "$dist/$name-image.tar" blobs index.json oci-layout
}

cp target/bom.json "$dist/$name.cdx.json"
sed -e "s/@VERSION@/$version/g" -e "s/@SHA256@/$(digest "$dist/$name.tar.gz")/" src/dist/stretchc.rb >"$dist/stretchc.rb"

if command -v mmdebstrap >/dev/null; then
  build_image
else
  echo "Skipping the container image: mmdebstrap is not installed"
fi

cd "$dist"
sha256sum -- * >"$work/sums"
mv "$work/sums" SHA256SUMS
