#!/bin/sh
# Makes the packages of a release in target/dist, and its notes. The version is the tag of the current commit:
# v1.2.3 is version 1.2.3. The changelog must have a section for it, and every part of the tests must have passed on it.
set -eu
cd "$(dirname "$0")/../.."

refuse() {
  echo "release: $*" >&2
  exit 1
}

tag=$(git describe --tags --exact-match --match 'v[0-9]*' 2>/dev/null) ||
  refuse "this commit has no tag such as v1.2.3; tag it, or check out the tag."
version=${tag#v}
[ -z "$(git status --porcelain)" ] || refuse "there are changes that $tag does not have; commit or remove them."
grep -qF "## [$version]" src/docs/CHANGELOG.md ||
  refuse "src/docs/CHANGELOG.md has no section \"## [$version]\"; rename \"Unreleased\" to it, and tag that commit."

commit=$(git rev-parse HEAD)
if git remote get-url origin >/dev/null 2>&1; then
  git fetch --quiet origin "refs/tested/$commit/*:refs/tested/$commit/*" ||
    refuse "the test results cannot be fetched from origin; try again when it is reachable."
fi
parts=$(.ci/part --list)
untested=
for part in $parts; do
  git show-ref --verify --quiet "refs/tested/$commit/$part" || untested="$untested $part"
done
[ -z "$untested" ] ||
  refuse "these tests have not passed on $tag:$untested. Run the workflow \"test\" for that tag, or \`.ci/part NAME\` for each."

mvn -B -Pdist clean verify "-Drevision=$version" \
  "-Dproject.build.outputTimestamp=$(TZ=UTC git log -1 --date=format-local:%Y-%m-%dT%H:%M:%SZ --format=%cd)"

awk -v heading="## [$version]" '/^## / { ours = index($0, heading) == 1; next } ours' src/docs/CHANGELOG.md >target/release-notes.md
