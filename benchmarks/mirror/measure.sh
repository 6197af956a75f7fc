#!/bin/bash
# measure.sh DEBIAN.raw PART...: the measurements of mirror.sh, which runs this in its directory on a simulated host.
# shellcheck disable=SC2317 # row calls the functions
set -euo pipefail
disk=$1 images=/var/lib/libvirt/images needed=$(<needed-bytes) status=0
i() { "$INTARSIA_COMMAND" -q --key-file "$PWD/key" --store "reader:$BUCKET/$1" "${@:2}"; }
contents() { rclone lsf -R --fast-list --files-only --use-server-modtime --format spt "reader:$BUCKET/ten-vms" | sort; }
require() { (($2)) || { echo "MISSED: $1" && status=1; }; } # TARGET CONDITION

# row TITLE DELAY COMMAND...: runs it with an empty cache, and sets bytes, requests and millis.
row() {
  local start writes
  XDG_STATE_HOME=$(mktemp -d -p "$HOME")
  export XDG_STATE_HOME
  echo "$2" >delay
  : >traffic
  start=$(date +%s%3N)
  "${@:3}" >output
  millis=$(($(date +%s%3N) - start))
  read -r bytes requests writes < <(awk '/^[0-9]/ { b += $1; next } { r++ } !/^(GET|HEAD) / { w++ } END { printf "%.0f %d %d\n", b, r, w }' traffic)
  printf '| %s | %d ms | %.1f | %d | %.1f |\n' "$1" "$2" "${bytes}e-6" "$requests" "${millis}e-3"
  require "no attempt to write" "$writes == 0"
}

first_file() { i "$1" cat debian:/etc/os-release | grep ID=debian; }

boot() {
  i ten-vms restore debian --trust # keeps the log of the serial port
  timeout 20m sh -c 'until grep -qs "login: " /var/log/libvirt/debian.console; do sleep 0.5; done'
}

copy() { # DELAY
  local times=()
  for _ in $(seq "${RUNS:-3}"); do
    row "restore --copy" "$1" i ten-vms restore debian --copy $images --no-start
    require "at most 1.3 times the backup's size" "10 * bytes <= 13 * needed"
    qemu-img compare -q -f qcow2 -F raw $images/debian-vda.qcow2 "$disk"
    virsh -q undefine debian
    rm $images/debian-vda.qcow2
    times+=("$millis")
  done
  median=$(printf '%s\n' "${times[@]}" | sort -n | sed -n "$((${#times[@]} / 2 + 1))p")
}

rm -f port
echo 0 >delay
python3 "$(dirname "$0")/proxy.py" "$ENDPOINT" . &
for _ in {1..300}; do [ -s port ] || sleep 0.1; done
RCLONE_CONFIG_READER_ENDPOINT=http://127.0.0.1:$(<port)
export RCLONE_CONFIG_READER_ENDPOINT
if rclone -q touch --s3-no-check-bucket --retries 1 "reader:$BUCKET/probe" 2>/dev/null; then
  echo "the credentials of 'reader' must be read-only" >&2
  exit 1
fi
before=$(contents)
total=$(awk -F';' '{ sum += $1 } END { printf "%.0f", sum }' <<<"$before")
printf '%s; the mirror has %.0f MB, and the Debian backup needs %.1f MB\n\n' "$(rclone version | sed -n 1p)" "${total}e-6" "${needed}e-6"
printf '%s\n' '| | Delay per request | MB downloaded | Requests | Seconds |' '|---|--:|--:|--:|--:|'
for part in "${@:2}"; do
  case $part in
  file)
    for delay in 0 50; do row "One file" $delay first_file ten-vms; done
    require "under 2% of the mirror" "50 * bytes < total"
    ;;
  records)
    for delay in 0 50; do row "One file, 10,000 records" $delay first_file many-records; done
    require "faster than one request at a time" "millis < 10000 * 50"
    ;;
  copy)
    copy 0
    direct=$median
    copy 50
    require "at most twice the time with the delay" "median <= 2 * $direct"
    ;;
  boot)
    row "restore, until the login prompt" 0 boot
    require "less than the backup's size" "bytes < needed"
    virsh -q 'destroy debian; undefine debian'
    ;;
  *) echo "unknown part: $part" >&2 && exit 2 ;;
  esac
done
[ "$(contents)" = "$before" ] || require "an unchanged bucket" 0
exit $status
