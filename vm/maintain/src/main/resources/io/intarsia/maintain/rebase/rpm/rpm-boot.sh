# Functions for rpm.sh that make kernel scriptlets behave as they would in the running guest.
dracut_settings=/etc/dracut.conf.d/zzzz-intarsia.conf

# Prints the boot loader entries whose kernel exists.
bootable_entries() {
  for entry in /boot/loader/entries/*.conf /boot/efi/loader/entries/*.conf /efi/loader/entries/*.conf; do
    test -f "$entry" || continue
    kernel=$(sed -n 's/^linux[[:space:]]*//p' "$entry")
    test ! -f "${entry%/loader/entries/*}/${kernel##*/boot/}" || echo "$entry"
  done
}

before_scriptlets() {
  # A host-only initramfs would suit this host's hardware instead of the guest's.
  if test -d ${dracut_settings%/*}; then
    printf '%s\n' 'hostonly="no"' 'hostonly_cmdline="no"' >$dracut_settings || return
  fi

  # kernel-install names entries after the machine ID, which cloud images leave unset. It then
  # invents one, or creates no entry. Lend it the ID in the existing entries; MachineId.java
  # restores an existing file.
  bootable_entries >/run/entries
  test -e /etc/machine-id && had_machine_id=yes || had_machine_id=no
  id=$(sed -nE '/-0-rescue/d; s,.*/([0-9a-f]{32})-.*,\1,p' /run/entries | tail -n 1)
  if test -n "$id" && test ! -L /etc/machine-id && ! grep -qsxE '[0-9a-f]{32}' /etc/machine-id; then
    echo "$id" >/etc/machine-id
  fi
}

after_scriptlets() {
  rm -f $dracut_settings || return
  test $had_machine_id = yes || test -L /etc/machine-id || rm -f /etc/machine-id || return

  # kernel-install leaves the entry of a removed kernel if it is named after another machine ID.
  bootable_entries | grep -vxFf - /run/entries | while read -r entry; do
    rm -f "$entry" || exit
  done
}
