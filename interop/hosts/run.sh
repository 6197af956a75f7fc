#!/bin/bash
# Logs in to a cloud image with `run`, with QEMU and its firmware where other distributions keep them.
# /mnt/cloud-uefi.raw is a disk of ../boot/disks.sh.
# shellcheck source=interop/hosts/expect.sh
. ./expect.sh

# Without systemd's credentials, the login depends on cloud-init's seed.
cp --sparse=always /mnt/cloud-uefi.raw disk.raw
debugfs -w -R 'rm /usr/lib/tmpfiles.d/provision.conf' "disk.raw?offset=$((65 << 20))" 2>/dev/null
intarsia -q checkin disk.raw cloud

# RHEL's QEMU
mv /usr/bin/qemu-system-x86_64 /usr/libexec/qemu-kvm
# Fedora's firmware
for each in CODE VARS; do qemu-img convert -f raw -O qcow2 /usr/share/OVMF/OVMF_${each}_4M.{fd,qcow2}; done
sed 's/\.fd"/.qcow2"/; s/"raw"/"qcow2"/' /usr/share/qemu/firmware/60-edk2-x86_64.json >/usr/share/qemu/firmware/30-qcow2.json
rm /usr/share/OVMF/*.fd

printf '#cloud-config\nruncmd: ["echo configured >/root/proof"]\n' >user-data
expect 0 '^configured' intarsia run cloud --no-network --rm --timeout 3000 --user-data user-data -- cat /root/proof
