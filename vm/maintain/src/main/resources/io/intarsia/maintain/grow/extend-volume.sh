# Gives the logical volume $2 the extents that the enlarged physical volume in the file or device $1 gains.
set -eu
export LVM_SUPPRESS_FD_WARNINGS=1

if test -b "$1"; then
  device=$1
else
  # udev would activate the guest's volume group on the host, but it leaves a locked device alone.
  # Another process may claim a free device first.
  attempts=0
  until device=$(losetup --find) && exec 9<"$device" && flock --timeout 60 9 && losetup -- "$device" "$1"; do
    [ $((attempts += 1)) -lt 20 ]
  done
  losetup --detach "$device" # takes effect when this script ends, even if it is killed
fi

# LVM sees no other device and records nothing, since the host may have a group of the same name.
only="[\"a|^$device\$|\",\"r|.*|\"]"
offline() {
  command=$1
  shift
  lvm "$command" --driverloaded n --config "
    devices { use_devicesfile=0 obtain_device_list_from_udev=0 hints=\"none\" filter=$only global_filter=$only }
    global { use_lvmlockd=0 use_lvmpolld=0 notify_dbus=0 }
    activation { udev_sync=0 udev_rules=0 monitoring=0 }
    backup { backup=0 archive=0 }" "$@"
}

before=$(offline pvs --noheadings --options pv_pe_count "$device")
offline pvresize "$device"
after=$(offline pvs --noheadings --options pv_pe_count "$device")
[ $((after - before)) -le 0 ] || offline lvextend --extents +$((after - before)) -- "$2"
