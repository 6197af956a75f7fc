package io.intarsia.boot.login;

import io.intarsia.boot.qemu.Shares;
import io.intarsia.boot.qemu.Shares.Share;
import io.intarsia.bytes.text.ShellQuoting;

/** Scripts that run in the guest after the login. They need only a POSIX shell and BusyBox. */
final class GuestScripts {
  /** Succeeds unless the guest is shutting down, in which case it never returns. */
  static final String UNLESS_STOPPING =
      """
      while [ "$(systemctl is-system-running 2>/dev/null)" = stopping ]; do sleep 2; done
      """;

  /**
   * Waits for cloud-init, and for any reboot that it has requested. Fails if cloud-init has.
   *
   * <p>{@code cloud-init status --wait} would return at the first error although later stages still
   * run, and never return in a guest that does not run the final stage. The module power_state
   * leaves a process behind, which reboots the guest just after cloud-init has finished.
   */
  static final String AWAIT_CLOUD_INIT =
      """
      result=/run/cloud-init/result.json
      running() { grep -qsxE "$1" /proc/[0-9]*/comm; }
      if [ -d /run/systemd/system ]; then
        until jobs=$(systemctl list-jobs) && ! echo "$jobs" | grep -qE 'cloud-(init|config|final)'; do
          sleep 2
        done
      else
        idle=0
        until [ -e $result ] || [ $idle = 5 ]; do
          if running 'cloud-init|openrc'; then idle=0; else idle=$((idle + 1)); fi
          sleep 1
        done
      fi
      while [ -e $result ] && running cloud-init; do sleep 1; done
      while grep -qsx MODE=reboot /run/systemd/shutdown/scheduled; do sleep 2; done
      """
          + UNLESS_STOPPING
          + "[ ! -e $result ] || grep -q '\"errors\": \\[]' $result\n";

  /** Exits with 1 if a cloud-config is invalid; versions without this check exit with 2. */
  static final String VALIDATE_USER_DATA =
      "cloud-init schema --config-file /var/lib/cloud/instance/user-data.txt >/dev/null";

  /** Grows the root file system, and its partition and logical volume, unless cloud-init has. */
  static final String GROW_ROOT =
      """
      export PATH=$PATH:/usr/sbin:/sbin TMPDIR=/run
      fail() { echo "$*" >&2; exit 1; }
      root() { awk '$2 == "/" { value = $'$1' } END { print value }' /proc/mounts; }
      blocks=/sys/class/block
      source=$(findmnt -nvo SOURCE / 2>/dev/null) || source=$(root 1)
      device=$(basename "$(readlink -f "$source")")
      [ -e "$blocks/$device" ] || fail "cannot find its device"
      volume=
      if grep -qs ^LVM- $blocks/$device/dm/uuid; then
        volume=/dev/mapper/$(cat $blocks/$device/dm/name)
        device=$(ls $blocks/$device/slaves | tail -n 1)
      fi
      [ ! -e $blocks/$device/dm ] || fail "it is on an encrypted or thin volume"
      if [ -e $blocks/$device/partition ]; then
        disk=$(basename "$(readlink -f $blocks/$device/..)") number=$(cat $blocks/$device/partition)
        fills_disk() {
          end=$(($(cat $blocks/$device/start) + $(cat $blocks/$device/size)))
          [ $(($(cat $blocks/$disk/size) - end)) -lt 32768 ]
        }
        if fills_disk; then
          :
        elif command -v growpart; then
          growpart /dev/$disk $number
        elif command -v sfdisk; then
          echo ,+ | sfdisk --force --no-reread -N $number /dev/$disk
          partx -u -n $number /dev/$disk
        else
          fail "the guest has neither growpart nor sfdisk"
        fi
        fills_disk || fail "cannot extend $device to the end of the disk; another partition may follow it"
      fi
      if [ -n "$volume" ]; then
        # On a full disk, LVM cannot archive its metadata.
        change() { "$@" || "$@" --config 'backup { archive=0 backup=0 }'; }
        change pvresize /dev/$device || exit
        [ $(lvs --noheadings -o vg_free_count $volume) = 0 ] || change lvextend -l +100%FREE $volume || exit
      fi
      case $(root 3) in
      ext[234]) resize2fs $source ;;
      xfs) xfs_growfs -d / ;;
      btrfs) btrfs filesystem resize max / ;;
      *) fail "only ext2/3/4, XFS and Btrfs can be grown" ;;
      esac
      """;

  /** Without a cache, 9p refuses writable shared mappings, which SQLite's write-ahead log needs. */
  private static final String MOUNT =
      """
      mkdir -p "$point" || exit
      [ $mode = rw ] && cache=,cache=mmap || cache=
      grep -q "^$tag " /proc/mounts ||
        mount -t virtiofs -o $mode $tag "$point" 2>/dev/null ||
        mount -t 9p -o $mode,trans=virtio,version=9p2000.L,msize=262144$cache $tag "$point" 2>/dev/null ||
        exit %d
      """;

  /** The status of {@link #mount} if the guest's kernel supports none of the file systems. */
  static final int UNSUPPORTED = 3;

  private GuestScripts() {}

  static String mount(Share share, int index) {
    return "tag=%s mode=%s point=%s\n"
            .formatted(
                Shares.tag(index), share.writable() ? "rw" : "ro", ShellQuoting.of(share.guest()))
        + MOUNT.formatted(UNSUPPORTED);
  }
}
