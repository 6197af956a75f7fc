#!/bin/sh
# changed-modules.sh MODULE...: prints those of the modules that a change affects, one per line. Run it in the root of the source tree.
#
# The change is the working tree plus the commits since the upstream branch. If that is empty, it is the last commit.
# Without a Git history, all modules are affected.
set -eu

changed_files() {
  git diff --name-only --no-renames --relative "$1" && git ls-files --others --exclude-standard
}

base=$(git merge-base HEAD '@{upstream}' 2>/dev/null || git merge-base HEAD origin/HEAD 2>/dev/null || echo HEAD)
files=$(changed_files "$base" 2>/dev/null) || files=
if [ -z "$files" ] && files=$(changed_files HEAD^ 2>/dev/null); then
  echo "check: nothing has changed; testing the last commit" >&2
fi

affected=$(echo "${files:-pom.xml}" | while read -r file; do
  case $file in
  pom.xml | .mvn/* | check | build/prerequisites.sh | app/cli/src/launch/compiler.options) printf '%s\n' "$@" ;;
  docs/reference/json.md) echo app/server ;; # the source of the API's schemas
  *)
    owner=app/cli # tests the manual
    for module in "$@"; do
      case $file in "$module"/*) owner=$module ;; esac
    done
    echo $owner
    ;;
  esac
done | sort -u)

# Adds dependants until there are no more. The artifact of a module is named after its directory.
while [ "$affected" != "${before:-}" ]; do
  before=$affected
  artifacts=$(echo "$before" | sed 's|.*/||; s|.*|<artifactId>intarsia-&</artifactId>|')
  affected=$({
    echo "$before"
    for module in "$@"; do
      ! grep -qF "$artifacts" "$module/pom.xml" || echo "$module"
    done
  } | sort -u)
done
echo "$affected"
