#!/bin/sh
# services.sh TREE: adds the systemd units, with their scripts and sample settings, and the Cockpit page to the program in TREE.
set -eu
app=$1/lib/intarsia
cd -- "$(dirname -- "$0")"
install -D -m 644 -t "$1/lib/systemd/system" ./*.service ./*.timer
install -m 644 -t "$app" nightly.toml apparmor
install -D -m 644 -t "$1/share/cockpit/intarsia" ../../../cockpit/src/*
install -m 755 -t "$app" setup.sh
# SELinux labels the files in a directory named bin as programs. systemd would run any others in its own, confined domain.
for script in adopt.sh backup.sh certificate.sh node.sh secrets.sh serve.sh umount.sh; do
  install -D -m 755 -t "$app/bin" $script
  ln -sf bin/$script "$app/$script"
done
