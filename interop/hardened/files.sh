#!/bin/bash
# Prints the files of a running guest. Each line starts with a path and a tab.
set -euo pipefail
export LC_ALL=C
files() { find / -xdev \( -path /data -o -path /etc/.git -o -path /var/log \) -prune -o "$@"; }
under() { sed "s|^|$1\t|"; }

files -printf '%p\t%M %u:%g %l\n'
files \( -type f -o -type d \) -fstype ext4 -print0 | xargs -0 lsattr -d | sed -En 's/^([^ ]*[ia][^ ]*) (.*)/\2\tflags \1/p'
files -type f -perm /111 -print0 | xargs -0 getcap | sed 's/ /\t/'

# These files are compared by their lines, which makes a difference readable, and leaves out times and insignificant order.
{
  grep -rIn --exclude-dir=.git --exclude=shadow '' /etc /boot/grub/grub.cfg /var/lib/pam | sed 's/:/\t/'
  cut -d: -f1,2,4- /etc/shadow | under /etc/shadow
  awk '/^(Package|Name):/ { record = $2 } NF { print FILENAME "\t" record, $0 }' \
    /var/lib/dpkg/status /var/lib/apt/extended_states /var/cache/debconf/config.dat
  find /var/lib/dpkg/info -name '*.list' -exec grep -H '' {} + | sed 's/:\//\t\//'
  keytool -J-Xint -list -cacerts -storepass changeit | sed -n '/trustedCertEntry/{N;s/,.*\n/ /p;}' | under /etc/ssl/certs/java/cacerts
  for archive in /boot/initrd.img-*; do
    mkdir "/tmp/${archive##*/}"
    (cd "/tmp/${archive##*/}" && zstd -dc "$archive" | cpio --quiet -id &&
      find . -printf "$archive/%P\t%M %l\n" && find . -type f -exec md5sum {} + | sed -E "s|^(.{32})  \.(.*)|$archive\2\t\1|")
  done
} | tee /tmp/lines

# Hashing is slow in an emulated guest, so a file that has not changed since app.sh keeps its hash from then.
files -type f -cnewer /srv/old.md5 -exec md5sum {} + >/tmp/new.md5
files -type f -print | awk -F '\t' '
  FILENAME == "/tmp/lines" { printed[$1]; if (sub(/\/[^\/]*$/, "", $1) && $1 ~ /^\/boot\/initrd/) printed[$1]; next }
  FILENAME ~ /md5$/ { if (sub(/^\\/, "")) gsub(/\\\\/, "\\"); hash[substr($0, 35)] = substr($0, 1, 32); next }
  !($0 in printed) { print $0 "\t" hash[$0] }' /tmp/lines /srv/old.md5 /tmp/new.md5 -
