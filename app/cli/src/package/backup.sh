#!/bin/sh
# The work of intarsia-backup.service. Its variables come from /etc/default/intarsia-backup.
set -euf
: "${INTARSIA_STORE:?name the store in /etc/default/intarsia-backup}"

# Another store that is missing may lie on a disk that is not mounted.
if [ "$INTARSIA_STORE" = /var/lib/intarsia ] && [ ! -e /var/lib/intarsia/store ]; then
  intarsia init
fi

status=0
# shellcheck disable=SC2086 # several options
intarsia backup --all ${INTARSIA_BACKUP_OPTIONS:-} || status=$?

# Also after a failure: the store may be full. A token seldom has the right to run gc.
case ${INTARSIA_BACKUP_GC:-no},$INTARSIA_STORE in
yes,http://* | yes,https://*) ;;
yes,*) intarsia gc || status=$? ;;
esac
exit "$status"
