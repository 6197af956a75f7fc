# guard.sh URI UUID DIRECTORY PID: cleans up after a backup, even if the backup process is killed.
# It runs under the VM's lock and reads one command per line. End of input means that the backup is over.
# The lock is flock's descriptor 3. Children that may run for long close it, so that it ends with this script.
uri=$1 vm=$2 directory=$3 backup=$4
checkpoint= destroy= orderly= watchers=
trap '' HUP INT TERM PIPE

# Each command gets a minute, because the backup waits for this script. 'timeout' resets the ignored signals.
v() {
  timeout -s KILL 60 sh -c 'trap "" HUP INT TERM; exec "$@"' sh virsh --quiet --connect "$uri" "$@" </dev/null 2>/dev/null 3<&-
}
has_job() { v backup-dumpxml "$vm" | grep -qF "/intarsia.sock'"; }
qmp() { v qemu-monitor-command "$vm" "{\"execute\":\"$1\",\"arguments\":{${2-}}}"; }

# Closes the NBD exports one at a time. With I/O threads, QEMU 7.2 may crash if it closes several at once.
close_exports() {
  for export in $(qmp query-block-exports | sed 's/].*//' | grep -oE '"id":"(libvirt-nbd-|intarsia-)[^"]*"'); do
    qmp block-export-del "$export,\"mode\":\"hard\"" >/dev/null
    for _ in $(seq 100); do qmp query-block-exports | grep -qF "$export" && sleep 0.1 || break; done
  done
}

# Ends Intarsia's backup job and waits until libvirt has deleted the scratch files. A restarting daemon gets a minute.
end_job() {
  deadline=$(($(date +%s) + 60))
  abort= round=0
  # Even a very slow host gets three rounds: one finds the job, one aborts it, and one sees that it has ended.
  while [ $((round += 1)) -le 3 ] || [ "$(date +%s)" -lt "$deadline" ]; do
    # One virsh for all, because starting it is the main cost. The status is that of 'hostname', which fails without a daemon.
    if ! state=$(exec 3<&-; v "$abort backup-dumpxml $vm; echo '<end/>'; dumpxml $vm; hostname"); then
      abort=
      sleep 1
      continue
    fi
    case ${state%%'<end/>'*} in
    *"/intarsia.sock'"*)
      case $state in *'<iothreads>'*) close_exports ;; esac
      # The job ends asynchronously. 'domjobinfo' queues behind that, which usually saves another round.
      abort="domjobabort $vm; domjobinfo $vm;"
      ;;
    *)
      rm -f "$directory/intarsia.sock"
      return 0
      ;;
    esac
  done
  return 1
}

# watch BYTES PATH: ends the job when less than BYTES are free in PATH. Guest writes would fail on a full scratch file.
watch() {
  exec 3<&-
  # Unlike 'kill -0', this test also fails if the guard has become a zombie.
  while [ -e "/proc/$$/fd/0" ] && [ -d "$directory" ] && free=$(stat -f -c '%a * %S' "$2"); do
    if [ $(($free)) -lt "$1" ] && has_job; then
      echo "full $2"
      # QEMU would hang until a suspended backup has read its replies.
      kill -CONT "$backup" 2>/dev/null
      # While libvirt ends the job, its exports would serve what the guest has written since the backup began.
      close_exports
      end_job
      return
    fi
    sleep 0.2
  done
}

stop_watchers() {
  [ -z "$watchers" ] || kill -KILL $watchers 2>/dev/null
  watchers=
}

while read -r command value; do
  case $command in
  checkpoint) checkpoint=$value ;;
  destroy) destroy=yes ;;
  orderly) orderly=yes ;;
  watch)
    watch "${value%% *}" "${value#* }" </dev/null &
    watchers="$watchers $!"
    ;;
  end-leftover-job) if [ ! -e "$directory/intarsia.sock" ] || end_job; then echo ended; else echo failed; fi ;;
  end-job) if end_job; then stop_watchers && echo ended; else echo failed; fi ;;
  esac
done

exec >/dev/null
if [ -z "$orderly" ]; then
  # A virsh that the backup has started may still be running.
  sleep 1
  end_job
fi
stop_watchers
# Only a running VM can delete bitmaps. The next backup finds any that remain.
[ -z "$checkpoint" ] || v checkpoint-delete "$vm" "$checkpoint" || v checkpoint-delete --metadata "$vm" "$checkpoint"
[ -z "$destroy" ] || v destroy "$vm"
exit 0
