#!/bin/sh
# train.sh APP JAVA: the AOT training run. A JVM runs real commands and writes APP/intarsia.aot. A second JVM writes APP/cluster.aot.
# The images are small and built from the JDK's own files, which every build machine has.
#
# With AOT_TRAINING=short, as for the tests, the images are smaller, and both names refer to the cluster's cache.
set -eu
app=$1 java=$2
PATH=$PATH:/usr/sbin:/sbin
stage=$(mktemp -d "$app/training.XXXXXX")
served=$(mktemp -d) server= # the build directory's path may be too long for a socket
trap '[ -z "$server" ] || kill "$server" || true; wait; rm -rf "$stage" "$stage.cluster" "$served"' EXIT
trap 'exit 130' INT TERM HUP
mocks=$(cd -- "$(dirname -- "$0")/training" && pwd -P)
disk_bytes=$((96 << 20))
mebibyte=$((1 << 20))
library_mebibytes=40
[ "${AOT_TRAINING-}" != short ] || library_mebibytes=2
first_sector=$((mebibyte / 512))
uuid=0c5f3a52-6d1e-4b7a-9c38-2e8d41f7b690

# disk NAME: creates a disk with an unrecognized boot loader partition and a second partition that holds the tree. If the tools are
# missing, it creates a plain file with the same data.
disk() {
  rm -f "$stage/partition"
  truncate -s $((disk_bytes - (3 << 20))) "$stage/partition"
  mke2fs -q -t ext4 -F -U "$uuid" -d "$stage/tree" "$stage/partition" || tar -cf "$stage/partition" -C "$stage" tree
  debugfs -w -R 'ea_set /etc/os-release user.training yes' "$stage/partition" || true
  truncate -s "$disk_bytes" "$stage/$1"
  printf 'label: gpt\nstart=%s, size=%s, type=21686148-6449-6E6F-744E-656564454649\nstart=%s, size=%s\n' \
    "$first_sector" $((mebibyte / 512)) $((first_sector + mebibyte / 512)) $(((disk_bytes - (3 << 20)) / 512)) | sfdisk -q "$stage/$1" || true
  printf '\353\143' | dd of="$stage/$1" conv=notrunc 2>&1 # boot loaders start with a jump
  head -c 65536 /dev/urandom | dd of="$stage/$1" bs=1M seek=1 conv=notrunc 2>&1
  dd if="$stage/partition" of="$stage/$1" bs=1M seek=2 conv=notrunc,sparse 2>&1
}

for each in boot/grub dev etc proc run sys usr; do mkdir -p "$stage/tree/$each"; done
# An edit checks that the system still boots.
echo "UUID=$uuid / ext4 defaults 0 1" >"$stage/tree/etc/fstab"
sed "s/@UUID@/$uuid/" "$mocks/grub.cfg" >"$stage/tree/boot/grub/grub.cfg"
for each in vmlinuz initrd.img; do echo "$each" >"$stage/tree/boot/$each-1"; done
echo 'NAME=training' >"$stage/tree/etc/os-release"
ln -s ../etc/os-release "$stage/tree/usr/os-release"
ln "$stage/tree/etc/os-release" "$stage/tree/etc/release"
# too long to be stored in the inode
ln -s ../etc/../etc/../etc/../etc/../etc/../etc/../etc/../etc/../etc/../etc/os-release "$stage/tree/usr/far-os-release"
cp -r "$JAVA_HOME/legal" "$JAVA_HOME/conf" "$JAVA_HOME/bin" "$stage/tree/usr/"
find "$JAVA_HOME/lib" -name '*.so' -size "-${library_mebibytes}M" -exec cp {} "$stage/tree/usr/" \;
disk first.raw
mv "$stage/tree/usr/bin" "$stage/tree/usr/sbin"
cp -r "$JAVA_HOME/include" "$stage/tree/usr/"
echo 'VERSION=2' >>"$stage/tree/etc/os-release"
# files that resemble those of the first version
find "$stage/tree/usr" -maxdepth 1 -name '*.so' -size +512k | while read -r file; do
  { echo another beginning; cat "$file"; } >"$stage/changed"
  mv "$stage/changed" "$file"
done
disk second.raw

head -c 32 /dev/urandom >"$stage/key"
echo a passphrase >"$stage/passphrase"

tr ' ' '\t' >"$stage/script" <<END
--version
--help
completion bash
--store $stage/store init
--store $stage/store checkin $stage/first.raw training
--store $stage/store --json checkin $stage/second.raw training
--store $stage/store checkin $stage/second.raw again
--store $stage/store checkout training@1 $stage/out.raw
--store $stage/store --json checkout training $stage/out.qcow2 --format qcow2
--store $stage/store checkin $stage/out.qcow2 converted
--store $stage/store list
--store $stage/store --json list
--store $stage/store versions training
--store $stage/store show training
--store $stage/store --json show training
--store $stage/store ls training:/usr
--store $stage/store --json ls -R training:/
--store $stage/store cat training:/etc/os-release
--store $stage/store extract training:/usr/conf $stage/extracted
--store $stage/store compare training@1 training@2
--store $stage/store search *.properties
--store $stage/store search /usr/*/*.properties
--store $stage/store reindex --text
--store $stage/store search --text training
--store $stage/store search --package openssl<3
--store $stage/store digest training
--store $stage/store provenance training
--store $stage/store outdated
--store $stage/store log
--store $stage/store label training key=value
--store $stage/copy init
--store $stage/store push training@1 $stage/copy
--store $stage/copy pull --all $stage/store
--store $stage/store clone training live
--store $stage/store live
training-vm $stage/store live
--store $stage/store commit live
--store $stage/store discard live
--store $stage/store edit training -- cp -r usr/legal usr/include etc
--store $stage/store edit training --chroot -- missing program
--store $stage/store stats
--store $stage/store remove again@1
--store $stage/store gc
--store $stage/store verify
training-backup $stage/backups $stage/first.raw
--store $stage/encrypted --key-file $stage/key init --encrypt
--store $stage/encrypted --key-file $stage/key checkin $stage/first.raw training
--store $stage/encrypted --key-file $stage/key --json checkin $stage/second.raw training
--store $stage/encrypted --key-file $stage/key checkout training@1 $stage/encrypted.raw
--store $stage/encrypted --key-file $stage/key key add --new-key-file $stage/passphrase
--store $stage/encrypted --key-file $stage/passphrase list
--store unix:$served/socket checkin $stage/first.raw remote
--store unix:$served/socket list
--store unix:$served/socket edit remote -- touch etc/trained
END
mkdir "$stage/extracted"
. "$app/start.sh"

# Only the client is trained. The server runs in its own JVM, because each start would load its classes if they were in the cache.
(jvm -XX:+UseSerialGC io.intarsia.cli.Main --store "$served/store" init)
jvm -XX:+UseSerialGC io.intarsia.cli.Main --store "$served/store" serve --socket "$served/socket" >/dev/null 2>&1 &
server=$!

# train DIRECTORY CACHE: runs the script of that directory.
train() {
  # What training/virsh needs. The build directory's path may be too long for a socket.
  config=$(mktemp -d)
  mkdir -p "$config/libvirt/qemu/lib/domain-1-trained"
  # Methods compiled here are compiled early in every command (see compiler.options). Only G1 can archive heap objects as well as classes.
  # The cache must hold no machine code: it would be specific to this processor, and the JVM does not check that.
  (export XDG_CONFIG_HOME="$config" XDG_DATA_HOME="$config" XDG_STATE_HOME="$config" LIBVIRT_DEFAULT_URI=qemu:///session PATH="$mocks:$PATH"
    jvm -XX:+UseG1GC -XX:ErgoHeapSizeLimit=420m "-XX:AOTCacheOutput=$app/$2" -XX:-AOTAdapterCaching -XX:-AOTStubCaching \
      -XX:Tier4InvocationThreshold=100000 -XX:Tier4MinInvocationThreshold=12000 -XX:Tier4CompileThreshold=300000 -XX:Tier4BackEdgeThreshold=800000 \
      io.intarsia.cli.TrainingRun "$1/script") || { rm -r "$config" && exit 1; }
  rm -r "$config"
  [ -s "$app/$2" ]
}

# Each start loads all classes of its cache, so the S3 and PostgreSQL clients go into a second cache. It is built alongside the first,
# from the same commands and an 'init' of a cluster. That exercises both clients before the mock rejects the first insert.
# The nightly job is in that cache too, because it shares the TOML parser.
cp -al "$stage" "$stage.cluster"
rm "$stage.cluster/script"
sed "s|/${stage##*/}/|/${stage##*/}.cluster/|g; s|\tremote|&2|" "$stage/script" >"$stage.cluster/script"
printf 'training-night\t%s\t%s\n' "$stage.cluster/backups" "$mocks/worker" >>"$stage.cluster/script"
printf -- '--store\t%s\tinit\n' "$stage.cluster/cluster.toml" >>"$stage.cluster/script"
commands=$(wc -l <"$stage.cluster/script")
[ "${AOT_TRAINING-}" = short ] || commands=$((commands + $(wc -l <"$stage/script")))
echo "commands to train: $commands"
(
  unset http_proxy HTTP_PROXY https_proxy HTTPS_PROXY AWS_DEFAULTS_MODE # these would send the S3 client to other hosts
  mkfifo "$stage.cluster/described"
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$(dirname -- "$0")/EmptyCluster.java" >"$stage.cluster/described" &
  cat "$stage.cluster/described" >"$stage.cluster/cluster.toml"
  train "$stage.cluster" cluster.aot
  kill $!
) &
if [ "${AOT_TRAINING-}" = short ]; then ln -sf cluster.aot "$app/intarsia.aot"; else train "$stage" intarsia.aot; fi
wait $!
