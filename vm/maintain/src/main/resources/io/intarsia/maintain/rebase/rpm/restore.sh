# Replaces the placeholders that rebuilt packages have installed with the base's files, before
# further scriptlets can read them.
#
# $1                               the package file; all packages if omitted
# /run/packages/FILE.placeholders  one per line: SHA-256, the name of the base's copy, PATH

# This may run before every scriptlet, so most files are ruled out by their first line.
is_placeholder() {
  test -f "$1" && test ! -L "$1" || return
  IFS= read -r line <"$1"
  test -z "$line" && test "$(sha256sum <"$1")" = "$digest  -"
}

package=${1##*/}
for list in /run/packages/${package:-*}.placeholders; do
  test -f "$list" || continue
  while read -r digest copy path; do
    if test -f "/run/packages/$copy" && is_placeholder "$path"; then
      cat "/run/packages/$copy" >"$path" || exit
    fi
    if is_placeholder "$path.rpmnew"; then
      rm "$path.rpmnew" || exit
    fi
  done <"$list"
done
