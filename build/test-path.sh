#!/bin/sh
# test-path.sh DIR: fills DIR with links to the programs that the tests may use, and prints the PATH for them. These are the programs
# of a minimal Debian system after the installation of packages.txt. Without dpkg, all programs of the present PATH remain.
set -eu
directory=$1
. build/prerequisites.sh
PATH=$PATH:/usr/sbin:/sbin

# Prints the installed packages that a minimal system has, those of packages.txt, and all that they depend on.
allowed_packages() {
  # shellcheck disable=SC2016
  dpkg-query -W -f '${db:Status-Status}\t${Package}\t${Essential}${Priority}\t${Provides}\t${Pre-Depends},${Depends}\n' |
    awk -F '\t' -v declared="$(echo "$all_packages" | cut -d : -f 1 | paste -s -d ' ')" '
      # Adds the first alternative that is installed.
      function add(alternatives,   choices, count, i, name, needs) {
        count = split(alternatives, choices, "|")
        for (i = 1; i <= count && name == ""; i++) name = choices[i] in depends ? choices[i] : provider[choices[i]]
        if (name == "" || name in added) return
        added[name]
        print name
        for (i = split(depends[name], needs, ","); i > 0; i--) add(needs[i])
      }
      $1 == "installed" {
        gsub(/\([^)]*\)|:any| /, "")
        depends[$2] = $5
        for (i = split($4, provided, ","); i > 0; i--) if (!(provided[i] in provider)) provider[provided[i]] = $2
        if ($3 ~ /^yes|required/) declared = declared " " $2
      }
      END { for (root = split(declared, roots, " "); root > 0; root--) add(roots[root]) }'
}

# Prints the programs of those packages, and the links that update-alternatives has made to them.
allowed_programs() {
  allowed_packages | xargs dpkg-query -L | grep -E '^(/usr)?/s?bin/[^/]+$' | tee "$directory/.files"
  find /etc/alternatives -type l -printf '%l %f\n' | awk 'NR == FNR { files[$0]; next } $1 in files { print $2 }' "$directory/.files" - |
    while read -r name; do [ ! -e "/usr/bin/$name" ] || echo "/usr/bin/$name"; done
}

# stub PROGRAM REASON: a stand-in that records its call and fails as a shell does for an unknown command.
stub() {
  [ ! -L "$directory/$1" ] && [ ! -e "$directory/$1" ] || return 0
  # shellcheck disable=SC2016
  printf '#!/bin/sh\necho "%s, %s" | tee -a "${MISSING_PROGRAMS:-/dev/null}" >&2\nexit 127\n' "$1" "$2" >"$directory/$1"
}

# A declared program counts wherever it is installed.
{
  command -v mvn # ./check NAME compiles with this PATH
  for pair in $all_packages; do
    case ${pair#*:} in
    /*) ;;
    *) command -v "${pair#*:}" || stub "${pair#*:}" "which is not installed (package ${pair%%:*})" ;;
    esac
  done
  ! command -v dpkg-query >/dev/null || allowed_programs
} | awk -F / '!seen[$NF]++' >"$directory/.programs"
while read -r program; do [ -e "$directory/${program##*/}" ] || echo "$program"; done <"$directory/.programs" | xargs ln -s -t "$directory"

rest=:$PATH
if command -v dpkg-query >/dev/null; then
  rest=
  # Intarsia and its tests also search /usr/sbin, so the other programs there must be hidden explicitly.
  for program in /usr/sbin/*; do stub "${program##*/}" 'whose package is not in build/packages.txt'; done
fi
find "$directory" -type f -exec chmod 755 {} +
echo "$directory$rest"
