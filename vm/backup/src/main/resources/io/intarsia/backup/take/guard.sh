# guard.sh URI UUID DIRECTORY: undoes what a backup did to a VM, also after the backup's process was killed.
# It runs under the VM's lock, and takes one order a line. The end of its input ends the backup.
uri=$1 vm=$2 socket=$3/intarsia.sock
frozen= checkpoint= destroy= orderly=
trap '' HUP INT TERM PIPE

v() { virsh --quiet --connect "$uri" "$@" </dev/null 2>/dev/null; }

# Ends a job of Intarsia's, and waits for that: libvirt deletes the scratch files then. A daemon that is started again gets a minute.
end_job() {
  deadline=$(($(date +%s) + 60))
  while [ "$(date +%s)" -lt "$deadline" ]; do
    if ! v uri >/dev/null; then
      sleep 1
    elif v backup-dumpxml "$vm" | grep -qF "/intarsia.sock'"; then
      v domjobabort "$vm" >/dev/null
    else
      rm -f "$socket"
      return 0
    fi
  done
  return 1
}

while read -r order value; do
  case $order in
  frozen) frozen=$value ;;
  checkpoint) checkpoint=$value ;;
  destroy) destroy=yes ;;
  orderly) orderly=yes ;;
  end-job) if end_job; then echo ended; else echo failed; fi ;;
  esac
done

exec >/dev/null
if [ -z "$orderly" ]; then
  # A virsh that the backup has started may still be on its way.
  sleep 1
  [ -z "$frozen" ] || v domfsthaw "$vm"
  end_job
elif [ -n "$frozen" ]; then
  v domfsthaw "$vm"
fi
# Only a running VM can delete bitmaps. The next backup finds those that stay.
[ -z "$checkpoint" ] || v checkpoint-delete "$vm" "$checkpoint" || v checkpoint-delete --metadata "$vm" "$checkpoint"
[ -z "$destroy" ] || v destroy "$vm"
exit 0
