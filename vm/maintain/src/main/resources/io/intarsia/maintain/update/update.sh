# Updates a system from its own repositories. The script $1 defines the functions plan, download,
# upgrade and installed. The tasks in $2 are the first three; the working directory is kept in between.
# For apt, the task 'original PACKAGE PATH' extracts a file to 'original' in that directory.
# No lists are fetched if it has the file 'fetched', unless /run/packages/stale exists.
# /run/packages/withdrawn lists what must not be installed, one per line: NAME VERSION.
# If /run/packages/security exists, only security updates and what they need are installed or reported.
#
# The programs' output goes to standard error. The functions report on file descriptor 3:
#   install NAME VERSION
#   remove NAME
#   keep NAME             it has an update that is not installed, although it is not held
#   frozen NAME           it has one in a later version of the repository
#   unreachable SOURCE    the plan was made without this repository
#   list FILE [URL]       this file in the working directory changes whenever its repository does
#   snap NAME
#   warn TEXT
#   unchanged             the upgrade has changed no package
# shellcheck shell=sh source=/dev/null disable=SC2034
exec 3>&1 >&2 </dev/null
cd /run/cache || exit
security=
test ! -e /run/packages/security || security=--security
. "/run/packages/$1"
if test "$2" = plan; then
  for snap in /var/lib/snapd/snaps/*_*.snap /var/lib/snapd/seed/snaps/*_*.snap; do
    test ! -e "$snap" || { snap=${snap##*/} && echo "snap ${snap%_*}" >&3; }
  done
  plan
elif test "$2" = download; then
  download
elif test "$2" = original; then
  original "$3" "$4"
else
  before=$(installed)
  upgrade || exit
  test "$before" != "$(installed)" || echo unchanged >&3
fi
