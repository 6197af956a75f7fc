#!/bin/sh
# Run by intarsia.service, with the variables from /etc/default/intarsia and the options of 'intarsia serve'.
set -eu
if [ -z "${INTARSIA_STORE:-}" ]; then
  INTARSIA_STORE=$(intarsia where --host)
  case $INTARSIA_STORE in
  /*) ;;
  *) INTARSIA_STORE=/var/lib/intarsia ;; # none, or a server: usually this one
  esac
fi
export INTARSIA_STORE

# See secrets.sh. If the cluster file is closed to the server, so is its local.directory, which a node may be using.
copies=/run/intarsia-secrets
if [ ! -r "$INTARSIA_STORE" ] && [ -r $copies/cluster.toml ]; then
  set -- --store $copies/cluster.toml "$@"
  export INTARSIA_LOCAL_DIRECTORY="${INTARSIA_LOCAL_DIRECTORY:-${STATE_DIRECTORY:-/var/lib/intarsia}/cluster}"
fi
[ ! -r $copies/key ] || export INTARSIA_KEY_COMMAND="cat $copies/key"

# Only this store is created. Any other missing store may be on an unmounted disk.
if [ "$INTARSIA_STORE" = /var/lib/intarsia ]; then
  [ -e /var/lib/intarsia/store ] || intarsia init
elif [ -d "$INTARSIA_STORE" ] && [ ! -x "$INTARSIA_STORE" ]; then
  echo "intarsia: the service cannot access $INTARSIA_STORE: run 'systemctl edit intarsia'," \
    "and set User= to the store's owner and ReadWritePaths=$INTARSIA_STORE" >&2
  exit 1
fi

# Like the nightly job, leave a cluster's data to its bucket.
case " $* " in
*[\ =]verify\ *) ;;
*) [ -f "$INTARSIA_STORE" ] || [ "${INTARSIA_VERIFY:-}" = off ] || set -- --schedule 'verify 5% daily 05:00' "$@" ;;
esac
exec intarsia serve "$@"
