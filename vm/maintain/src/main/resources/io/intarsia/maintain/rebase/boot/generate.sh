# Generates files with the system's own programs. Prints the directory of each boot loader that it
# cannot replace; other output is shown only on failure.
# Each argument is a command: a program or one of the functions below, with its arguments.
# shellcheck shell=sh
log=/run/generate.log

has() {
  command -v "$1" >/dev/null
}

# update-ca-certificates does not tell its hooks of a link that is already gone.
distrust() { # LINK...
  for hook in $(run-parts --test /etc/ca-certificates/update.d); do
    printf -- '-%s\n' "$@" | "$hook" || return
  done
}

# Only recent versions have --disable. With --remove, a profile is no longer listed as seen, and the
# next run would enable it.
pam() { # --enable PROFILE... --remove PROFILE...
  DEBIAN_FRONTEND=noninteractive pam-auth-update --package "$@" || return
  for word; do
    case $word in --*) option=$word ;; esac
    test -e "/usr/share/pam-configs/$word" || continue
    if test "$option" = --remove; then
      echo "$word" >>/var/lib/pam/seen
    elif ! grep -qxF "Module: $word" /var/lib/pam/*; then
      echo "pam-auth-update could not enable the profile $word beside the others; disable one of them"
      return 1
    fi
  done
}

initramfs() { # RELEASE FILE
  if has update-initramfs; then
    update-initramfs -c -k "$1"
  else
    dracut --force --no-hostonly --no-hostonly-cmdline "$2" "$1"
  fi
}

menu() { # FILE
  if test "$1" = /boot/grub/grub.cfg && has update-grub; then
    update-grub
  elif has grub2-mkconfig; then
    grub2-mkconfig -o "$1"
  else
    grub-mkconfig -o "$1"
  fi
}

# Installs GRUB again wherever the EFI system partition has it.
efi_loader() { # PLATFORM ESP
  for directory in "$2"/EFI/*; do
    case ${directory##*/} in
      BOOT | Boot | boot)
        test ! -d "$2/EFI/systemd" || continue
        place=--removable
        ;;
      *)
        ls "$directory"/grub*.efi || continue
        place=--bootloader-id=${directory##*/}
        ;;
    esac
    grub-install --target="$1" --efi-directory="$2" --no-nvram "$place" || return
  done
}

# Prints the disk that a partition belongs to, and nothing for any other device.
disk_of() { # DEVICE
  for file in /sys/block/*/"${1#/dev/}"/partition; do
    name=${file#/sys/block/}
    test ! -e "$file" || echo "/dev/${name%%/*}"
  done
}

# Replaces GRUB's boot code and its modules together, or neither. A logical volume is a disk of its
# own here, so GRUB would not learn how to find it.
loader() { # MODULE_DIRECTORY [ESP]
  has grub2-install && grub=grub2 || grub=grub
  device=$("$grub-probe" --target=device "$1") && has "$grub-install" || device=
  disk=$(disk_of "$device")
  case $grub:${1##*/}:$disk:$2 in
    *:i386-pc:/dev/*:*) "$grub-install" --target=i386-pc --force "$disk" ;;
    grub:*-efi:/dev/*:/*) efi_loader "${1##*/}" "$2" ;;
    *) echo "$1" >&3 ;;
  esac
}

for task; do
  $task 3>&1 >$log 2>&1 </dev/null || {
    tail -n 30 $log >&2
    exit 1
  }
done
