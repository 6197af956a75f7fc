#!/bin/bash
# Rebases images onto two later builds of their base. Compares each result with a rebuild, and boots the images.
#
#   interop/builders/rebase.sh DIR mkosi|vmdb2 [edited|booted]
#
# DIR has the images of prepare.sh, and is not changed. Needs root, loop devices and FUSE.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
. "$here/program.sh"
kinds=${3:-edited booted}
work=$(mktemp -d /var/tmp/intarsia-builders-XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
export INTARSIA_STORE=$work/store
cp -a "$1/$2.store" "$INTARSIA_STORE"
cd "$work"
exec </dev/null
export LC_ALL=C.UTF-8
failures=0

# check WHAT COMMAND...
check() {
  if "${@:2}"; then
    echo "ok: $step: $1"
  else
    echo "failed: $step: $1" >&2
    failures=$((failures + 1))
  fi
}

# describe VERSION: writes VERSION.identity and VERSION.files
describe() {
  [ ! -e "$1.files" ] || return 0
  intarsia -q checkout "$1" disk.raw
  unshare --mount "$here/describe.sh" disk.raw "$1"
  rm disk.raw
}

kernel_of() { sed -n 's|^/boot/vmlinuz-\(.*\)\t-.*|\1|p' "$1.files"; }
without_known_differences() { grep -avEf <(sed -n 's,^/.*,^&(\t|$),p' "$here/differences.txt"); }

# expected_files KIND BUILD: the rebuild, with whatever the image's first boot removed and added.
expected_files() {
  comm -23 edited-1@1.files "$1-1@1.files" >removed
  comm -13 edited-1@1.files "$1-1@1.files" >added
  comm -23 "edited-$2@1.files" removed | sort -u - added
}

# expected_state KIND BUILD: the lines that state.sh must print. A system with a failed unit is "degraded".
expected_state() {
  cat <<END
system running
kernel $(kernel_of "edited-$2@1")
argument consoleblank=77
vnstat active
groups anna.test vnstat
/srv/traffic vnstat:vnstat
/srv/bus messagebus:messagebus
/home/anna.test anna.test:anna.test
maxauthtries 5
/srv/scratch tmpfs
END
  [ "$1" = edited ] || echo 'root 3 GiB'
  [ "$2" = 2 ] || echo 'argument page_alloc.shuffle=1'
}

# boots KIND BUILD
boots() {
  local missing
  boot "$1-1" --rm -- "$(<"$here/state.sh")" >state || { cat state && return 1; }
  missing=$(expected_state "$@" | grep -vxFf state) || return 0
  printf 'expected:\n%s\nfound:\n%s\n' "$missing" "$(<state)"
  return 1
}

describe edited-1@1
for kind in $kinds; do
  original=$kind-1@1
  describe "$original"
  for build in 2 3; do
    step="$kind image on build $build" rebuilt=edited-$build@1 rebased=$kind-1@$build
    describe "$rebuilt"
    check 'the build has a new kernel' [ "$(kernel_of "$original")" != "$(kernel_of "$rebuilt")" ]
    check 'the build has new UUIDs' [ "$(grep ^volume "$original.identity")" != "$(grep ^volume "$rebuilt.identity")" ]

    intarsia rebase "$kind-1" --onto "base@$build" | tee report
    check 'no conflicts' grep -qx '  conflicts none' report
    describe "$rebased"
    check 'keeps its identity' diff "$original.identity" "$rebased.identity"
    expected_files "$kind" "$build" | without_known_differences >expected
    without_known_differences <"$rebased.files" >found
    check 'has the packages and files of a rebuild' diff -a -U0 expected found
    # An emulated boot takes minutes. These two cover both kinds of image and both rebases.
    case $rebased in
    edited-1@2 | booted-1@3) check 'boots the new kernel, with its own changes and no failed unit' boots "$kind" "$build" ;;
    esac
  done
done
[ $failures = 0 ]
