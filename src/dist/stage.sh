#!/bin/sh
# Prepares the files that Maven packs, in target/stage: the program with a Java runtime, a man page and the completion.
# Usage: stage.sh VERSION TIME, where TIME is the modification time that every packed file gets. Needs a JDK with jlink.
set -eu
cd "$(dirname "$0")/../.."
version=$1
time=$2
export LC_ALL=C TZ=UTC
umask 022

stage=$PWD/target/stage
home=$stage/stretchc
rm -rf "$stage" target/dist
mkdir -p target/dist "$home/bin" "$home/lib"

cp -r stretchc LICENSE schema topologies "$home"
ln -s ../stretchc "$home/bin/stretchc"
cp target/stretchc.jar target/bom.json "$home/lib"

newest_jdk=$(for jdk in "${JAVA_HOME:-}" /usr/lib/jvm/*; do
  if [ -x "$jdk/bin/jlink" ]; then echo "$("$jdk/bin/jlink" --version) $jdk"; fi
done | sort -V | tail -1 | cut -d' ' -f2-)

echo "Building the Java runtime from $newest_jdk"
# Jinjava needs java.beans, which is part of java.desktop. The native libraries of that module are left out.
"$newest_jdk/bin/jlink" --add-modules java.net.http,java.sql,jdk.crypto.ec,java.desktop \
  --exclude-files 'regex:/java\.desktop/.*' \
  --exclude-resources 'regex:/java\.desktop/(?!java/beans/|com/sun/beans/).*\$.*' \
  --strip-debug --no-header-files --no-man-pages --output "$home/runtime"

# A class-data archive is only valid for a jar with the recorded modification time, so the times are set first. The
# launcher then creates the program's archive on top of the runtime's.
find "$home" -exec touch -h -d "$time" {} +
"$home/runtime/bin/java" -Xshare:dump >/dev/null
"$home/stretchc" --version
test -s "$home/lib/stretchc.jsa"

# man_sections COMMAND...: prints the help of a command and of its subcommands as sections of a man page
man_sections() {
  help=$("$home/stretchc" "$@" --help)
  echo ".SH \"stretchc $*\""
  echo .nf
  echo "$help" | sed -e 's/\\/\\e/g' -e "s/^[.']/\\\\\&&/" -e 's/-/\\-/g'
  echo .fi
  for subcommand in $(echo "$help" | sed -n '/^Example/q; s/^  \([a-z][a-z-]*\)  .*/\1/p'); do
    man_sections "$@" "$subcommand"
  done
}

share=$stage/share
mkdir -p "$share/man/man1" "$share/doc/stretchc" "$share/bash-completion/completions"
"$home/stretchc" generate-completion >"$share/bash-completion/completions/stretchc"
{ echo ".TH STRETCHC 1 \"$(date -d "$time" +%F)\" \"stretchc $version\""; man_sections; } |
  gzip -9n >"$share/man/man1/stretchc.1.gz"
cp LICENSE "$share/doc/stretchc/copyright"
