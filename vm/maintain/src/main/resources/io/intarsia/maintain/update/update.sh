# Updates a system from its own repositories. The script $1 defines the functions plan, upgrade and
# installed. The task $2 is plan, and then upgrade; the working directory is kept in between.
#
# The programs' output goes to standard error. The functions report on file descriptor 3:
#   install NAME VERSION
#   remove NAME
#   keep NAME             it has an update that is not installed
#   warn TEXT
#   unchanged             the upgrade has changed no package
# shellcheck shell=sh source=/dev/null
exec 3>&1 >&2 </dev/null
cd /run/cache || exit
. "/run/packages/$1"
if test "$2" = plan; then
  plan
else
  before=$(installed)
  upgrade || exit
  test "$before" != "$(installed)" || echo unchanged >&3
fi
