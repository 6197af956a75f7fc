#!/bin/sh
# Run by intarsia-backup.service, with the variables from /etc/default/intarsia-backup.
set -euf
[ -n "${INTARSIA_STORE:-}" ] || INTARSIA_STORE=$(intarsia where --host)
export INTARSIA_STORE="${INTARSIA_STORE:-/var/lib/intarsia}"

# xargs splits the options at blanks and honors quotes, but expands and executes nothing.
options=${INTARSIA_BACKUP_OPTIONS:-}
set --
if words=$(printf '%s\n' "$options" | xargs -r printf '%s\n' 2>/dev/null); then
  [ -z "$words" ] || while IFS= read -r word; do set -- "$@" "$word"; done <<EOF
$words
EOF
else
  echo "intarsia: INTARSIA_BACKUP_OPTIONS has an unmatched quote; taking quotes literally" >&2
  # shellcheck disable=SC2086 # several options
  set -- $options
fi

# Only this store is created. Any other missing store may be on an unmounted disk.
if [ "$INTARSIA_STORE" = /var/lib/intarsia ] && [ ! -e /var/lib/intarsia/store ]; then
  case "${INTARSIA_KEY_COMMAND:+--key-file} $options" in
  *--key-file*)
    echo "intarsia: there is no store in $INTARSIA_STORE, and a key is configured: create it with 'intarsia init --encrypt'" >&2
    exit 1
    ;;
  esac
  intarsia init
fi

status=0

# Verify first, so that tonight's backups store lost data again instead of depending on it.
sample=${INTARSIA_BACKUP_VERIFY:-5%}
if [ "$sample" != no ] && [ -d "$INTARSIA_STORE" ]; then
  key='' previous=''
  for word; do
    case $previous,$word in
    --key-file,*) key=$word ;;
    *,--key-file=*) key=${word#*=} ;;
    esac
    previous=$word
  done
  intarsia verify --sample "$sample" ${key:+--key-file "$key"} || status=$?
  if [ "$status" = 3 ]; then
    echo "intarsia: the store $INTARSIA_STORE is damaged: check its disk, then run 'intarsia verify' and 'intarsia repair'" >&2
  fi
fi

intarsia backup --all "$@" || status=$?

# Run gc even after a failure, because the store may be full. Skip servers: tokens rarely have permission to run gc.
case ${INTARSIA_BACKUP_GC:-no},$INTARSIA_STORE in
yes,http://* | yes,https://* | yes,ssh://*) ;;
yes,*) intarsia gc || status=$? ;;
esac
exit "$status"
