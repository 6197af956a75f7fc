#!/bin/sh
# The changes of each derived image. Runs in the image, with the package vnstat on standard input.
set -eu
cat >/tmp/vnstat.deb
DEBIAN_FRONTEND=noninteractive dpkg --install /tmp/vnstat.deb
rm /tmp/vnstat.deb
useradd --create-home --groups vnstat anna.test

# The next base gives the IDs of these accounts to others.
install -d -o vnstat -g vnstat -m 750 /srv/traffic
install -d -o messagebus -g messagebus -m 750 /srv/bus

echo 'MaxAuthTries 5' >>/etc/ssh/sshd_config
mkdir /srv/scratch
echo 'tmpfs /srv/scratch tmpfs size=16M 0 0' >>/etc/fstab

if [ -e /etc/default/grub ]; then
  sed -i 's/^GRUB_CMDLINE_LINUX_DEFAULT="/&consoleblank=77 /' /etc/default/grub
  update-grub
else
  sed -i 's/^options /&consoleblank=77 /' /boot/loader/entries/*.conf
fi
