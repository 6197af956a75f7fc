#!/bin/sh
# Prints the state of a running guest, including the effects of changes.sh.
echo "system $(systemctl is-system-running --wait)"
systemctl --failed --no-legend --plain
echo "kernel $(uname -r)"
tr ' ' '\n' </proc/cmdline | sed 's/^/argument /'
echo "root $(df --block-size=1G --output=size / | tail -n 1 | tr -dc 0-9) GiB"
echo "vnstat $(systemctl is-active vnstat)"
echo "groups $(id -Gn anna.test)"
stat -c '%n %U:%G' /srv/traffic /srv/bus /home/anna.test
sshd -T | grep maxauthtries
findmnt -rn -o TARGET,FSTYPE /srv/scratch
