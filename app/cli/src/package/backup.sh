#!/bin/sh
# Run by intarsia-backup.service, with the variables from /etc/default/intarsia-backup.
set -euf
[ -n "${INTARSIA_STORE:-}" ] || INTARSIA_STORE=$(intarsia where --host)
export INTARSIA_STORE="${INTARSIA_STORE:-/var/lib/intarsia}"

# Prints the words of the setting named $1, whose value is $2, one per line.
# xargs splits them at blanks and honors quotes, but expands and executes nothing.
words() {
  if words=$(printf '%s\n' "$2" | xargs -r printf '%s\n' 2>/dev/null); then
    printf '%s\n' "$words"
  else
    echo "intarsia: $1 has an unmatched quote; taking quotes literally" >&2
    # shellcheck disable=SC2086 # several options
    printf '%s\n' $2
  fi
}

# Runs intarsia with the arguments after $1, followed by the lines of $1.
with_options() {
  lines=$1
  shift
  [ -z "$lines" ] || while IFS= read -r word; do set -- "$@" "$word"; done <<EOF
$lines
EOF
  intarsia "$@"
}

options=$(words INTARSIA_BACKUP_OPTIONS "${INTARSIA_BACKUP_OPTIONS:-}")
key=$(printf '%s\n' "$options" | sed -n -e '/^--key-file$/{n;p;}' -e 's/^--key-file=//p')

# Only this store is created. Any other missing store may be on an unmounted disk.
if [ "$INTARSIA_STORE" = /var/lib/intarsia ] && [ ! -e /var/lib/intarsia/store ]; then
  case "${INTARSIA_KEY_COMMAND:+--key-file} $options" in
  *--key-file*)
    echo "intarsia: a key is configured, but there is no store in $INTARSIA_STORE; create one with 'intarsia init --encrypt'" >&2
    exit 1
    ;;
  esac
  intarsia init
fi

status=0

# A misspelled setting would otherwise be ignored without notice.
for name in $(env | sed -n 's/^\(INTARSIA_BACKUP_[A-Za-z0-9_]*\)=.*/\1/p'); do
  case ${name#INTARSIA_BACKUP_} in
  OPTIONS | VERIFY | GC | PRE_COMMAND | POST_COMMAND | TEST_BOOT | TEST_BOOT_OPTIONS | PUSH | PUSH_OPTIONS) ;;
  *)
    echo "intarsia: unknown setting $name" >&2
    status=1
    ;;
  esac
done

# Verify first, so that tonight's backups store lost data again instead of depending on it.
sample=${INTARSIA_BACKUP_VERIFY:-5%}
if [ "$sample" != no ] && [ -d "$INTARSIA_STORE" ]; then
  intarsia verify --sample "$sample" ${key:+--key-file "$key"} || status=$?
  if [ "$status" = 3 ]; then
    echo "intarsia: the store $INTARSIA_STORE is damaged: check its disk, then run 'intarsia verify' and 'intarsia repair'" >&2
  fi
fi

with_options "$options" backup --all --log-disks \
  ${INTARSIA_BACKUP_PRE_COMMAND:+"--pre-command=$INTARSIA_BACKUP_PRE_COMMAND"} \
  ${INTARSIA_BACKUP_POST_COMMAND:+"--post-command=$INTARSIA_BACKUP_POST_COMMAND"} || status=$?

offsite=${INTARSIA_BACKUP_PUSH:-}
if [ -n "$offsite" ]; then
  with_options "$(words INTARSIA_BACKUP_PUSH_OPTIONS "${INTARSIA_BACKUP_PUSH_OPTIONS:-}")" \
    push --backups "$offsite" ${key:+--key-file "$key"} || status=$?
fi

share=${INTARSIA_BACKUP_TEST_BOOT:-no}
if [ "$share" != no ]; then
  boot_options=$(words INTARSIA_BACKUP_TEST_BOOT_OPTIONS "${INTARSIA_BACKUP_TEST_BOOT_OPTIONS:-}")
  due=$(intarsia backups --next-to-boot "$share" ${key:+--key-file "$key"}) || status=$?
  for backup in $due; do
    [ "$sample" = no ] || intarsia verify "$backup" ${key:+--key-file "$key"} || status=$?
    # Status 5 means that the guest gave no signal. That is recorded as unknown, and is not a failure.
    with_options "$boot_options" test-boot "$backup" ${key:+--key-file "$key"} || case $? in 5) ;; *) status=1 ;; esac
  done
fi

# Run gc even after a failure, because the store may be full. Skip servers: tokens rarely have permission to run gc.
case ${INTARSIA_BACKUP_GC:-no},$INTARSIA_STORE in
yes,*://*) ;;
yes,*) intarsia gc ${key:+--key-file "$key"} || status=$? ;;
esac
exit "$status"
