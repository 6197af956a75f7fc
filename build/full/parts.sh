# The parts of ./check --full, in the order in which they run; sourced by run.sh.
#
#   part NAME NEEDS SOURCES COMMAND
#
# NEEDS, without which the part is skipped:
#   root                     root privileges
#   mount                    root, loop devices and FUSE
#   debian, github           a Debian mirror, or GitHub
#   osv                      the advisories of osv.dev, or of INTARSIA_ADVISORY_MIRROR
#   libvirtd, virtiofsd      the system's libvirt daemon, or the program for shared directories
#   commit:ID                this commit in the Git history
#   installed:COMMAND        a program that is too intrusive to install unasked
#   PACKAGE:COMMAND_OR_FILE  a Debian package, which root installs if it is missing
#   tools                    all packages of ./check
#
# SOURCES, a change to which makes the part run again:
#   program                  everything that ./intarsia is built from
#   tests:MODULE             the tests of a module and the code that they use
#   PATH                     a file or directory
#
# COMMAND runs with set -e in the root of the source tree. It may call skip, and use these variables:
#   progress                 a file for the steps that have passed, which is kept until the part passes or its sources change
#   scratch                  a directory that the parts of one run share

# Commands

# skip_if_incomplete RESULTS: a run in which JUnit skipped tests is not a pass.
skip_if_incomplete() {
  local count
  count=$(cat "$1"/*/*.results | grep -c ^skipped || true)
  [ "$count" = 0 ] || skip "this machine cannot run $count of its tests, which the log lists; the others passed"
}

default_check() {
  ./check
  skip_if_incomplete target/check/tests
}

# Runs Maven as a newcomer would, without the environment that the scripts prepare.
plain_maven() {
  env -u LC_ALL -u MAVEN_OPTS ./mvn -B -ntp --fail-at-end verify
}

# junit MODULE CLASSES OPTION...: runs the long form of the module's test classes that match an extended regular expression.
junit() {
  find_jdk
  . build/unchecked.sh
  compile_all_modules
  find "$1/src/test/java" -type f | grep -E "/($2)\.java\$" |
    build/junit.sh target/quick "$work/tests" 2 -Dintarsia.long=true "${@:3}"
  build/test-report.sh "$work/tests"
  skip_if_incomplete "$work/tests"
}

# program COMMAND...: builds ./intarsia, and runs a command that tests it.
program() {
  ./intarsia --version
  export INTARSIA_COMMAND=$PWD/intarsia
  "$@"
}

# simulate RUNS BATCH: runs consecutive seeds, so that a failed batch is repeated until its fault is fixed.
simulate() {
  local passed=0
  # The test JVM's options suit short runs. A batch runs long enough to profit from the JVM's default profiling and optimization.
  export _JAVA_OPTIONS="-XX:+UnlockDiagnosticVMOptions -XX:+C1ProfileCalls -XX:+C1ProfileVirtualCalls -XX:+C1ProfileInlinedCalls
    -XX:+C1ProfileBranches -XX:+C1ProfileCheckcasts -XX:Tier4InvocationThreshold=5000 -XX:Tier4MinInvocationThreshold=600
    -XX:Tier4CompileThreshold=15000 -XX:Tier4BackEdgeThreshold=40000"
  [ ! -s "$progress" ] || passed=$(<"$progress")
  while [ "$passed" -lt "$1" ]; do
    junit core/store SimulationTest "-Dintarsia.seed=$((passed + 1))" "-Dintarsia.runs=$2"
    passed=$((passed + $2))
    echo $passed >"$progress"
    echo "check: $passed of $1 simulations have passed"
  done
}

# once NAME SCRIPT: has the script fill $scratch/NAME, unless an earlier part has.
once() {
  [ ! -e "$scratch/$1.complete" ] || return 0
  rm -rf --one-file-system "${scratch:?}/$1"
  mkdir "$scratch/$1"
  "$2" "$scratch/$1"
  touch "$scratch/$1.complete"
}

# rebuilt_bases BUILDER
rebuilt_bases() {
  mkdir -p "$scratch/builders"
  interop/builders/prepare.sh "$scratch/builders" "$1"
  interop/builders/rebase.sh "$scratch/builders" "$1"
}

boot_debian() {
  once disks interop/boot/disks.sh
  interop/boot/debian.sh "$scratch/disks"
}

boot_host_keys() {
  once disks interop/boot/disks.sh
  interop/boot/host-keys.sh "$scratch/disks/plain-bios.raw"
}

boot_migration() {
  once foreign-disks interop/boot/foreign-disks.sh
  interop/boot/migration.sh "$scratch/foreign-disks"
}

guestfs_migration() {
  once appliance interop/libguestfs/appliance.sh
  once foreign-disks interop/boot/foreign-disks.sh
  LIBGUESTFS_PATH=$scratch/appliance interop/boot/migration.sh "$scratch/foreign-disks" virt-v2v
}

guestfs_luks() {
  once appliance interop/libguestfs/appliance.sh
  LIBGUESTFS_PATH=$scratch/appliance interop/libguestfs/luks.sh
}

# point_release DIR
point_release() {
  interop/builders/tools.sh "$1/tools"
  interop/builders/vmdb2.sh "$1/tools" 1 "$1/debian.raw"
}

teams_local() {
  once point-release point_release
  interop/teams/run.sh "$scratch/point-release/debian.raw" local
}

# The test also runs the program as 'nobody', who may be unable to read the source tree.
teams_guide() {
  once point-release point_release
  once package debian_package
  dpkg-deb -x "$scratch/package/intarsia.deb" "$scratch/unpacked"
  chmod a+x "$scratch"
  INTARSIA_COMMAND=$scratch/unpacked/usr/bin/intarsia interop/teams/run.sh "$scratch/point-release/debian.raw" guide
}

hardened() {
  once point-release point_release
  once hardened hardened_family
  interop/hardened/compare.sh "$scratch/hardened"
}

services() {
  once point-release point_release
  interop/services/patch.sh "$scratch/point-release/debian.raw"
}

# hardened_family DIR
hardened_family() {
  interop/hardened/prepare.sh "$scratch/point-release/debian.raw" "$1"
}

server_disk() {
  benchmarks/server-disk.sh "$1/server.raw"
}

# on_server_disk SCRIPT ARGUMENT...
on_server_disk() {
  once server server_disk
  # libvirt's QEMU reads the disk.
  chmod a+x "$scratch"
  "interop/many-files/$1" "$scratch/server/server.raw" "${@:2}"
}

# many_files TYPE FILES FILES-PER-DIRECTORY
many_files() {
  rm -f "$scratch/many-files.raw"
  interop/many-files/disk.sh "$scratch/many-files.raw" "$@"
  interop/many-files/commands.sh "$scratch/many-files.raw"
  rm "$scratch/many-files.raw"
}

lint_many_files() {
  flake8 --max-line-length 150 benchmarks/{median,readme}.py benchmarks/server interop/many-files
  mypy --strict --cache-dir /dev/null benchmarks/{median,readme}.py benchmarks/server interop/many-files
  shellcheck -x benchmarks/{server-*,paused-vms}.sh interop/many-files/*.sh
}

# on_debian_13 SCRIPT ARGUMENT...
on_debian_13() {
  once system interop/hosts/system.sh
  "interop/hosts/$1" "$scratch/system" "${@:2}"
}

run_on_debian_13() {
  once disks interop/boot/disks.sh
  once system interop/hosts/system.sh
  ln -f "$scratch/disks/cloud-uefi.raw" "$scratch/system/"
  on_debian_13 namespaces.sh ./run.sh
}

debian_package() {
  ./package deb
  cp dist/intarsia_*.deb "$1/intarsia.deb"
}

# on_kvm_host [COMMAND...]
on_kvm_host() {
  once package debian_package
  on_debian_13 kvm.sh "$scratch/package/intarsia.deb" "$@"
}

nfs_in_fips_mode() {
  KERNEL_ARGUMENTS=fips=1 on_kvm_host ./nfs.sh
}

# on_openstack SCRIPT
on_openstack() {
  [ "$(uname -m)" = x86_64 ] || skip 'needs x86-64'
  [ -n "${OPENSTACK_SYSTEM:-}" ] || once openstack interop/openstack/cloud/system.sh
  "interop/openstack/$1" "${OPENSTACK_SYSTEM:-$scratch/openstack}"
}

# The variable 'release' is its commit.
package_of_release() {
  git archive "$release" | tar x -C "$1"
  (cd "$1" && debian_package "$1")
}

# on_cluster SCRIPT [OLD.deb]
on_cluster() {
  [ "$(uname -m)" = x86_64 ] || skip 'needs x86-64'
  once package debian_package
  once cluster interop/cluster/libvirt/system.sh
  "interop/cluster/libvirt/$1" "$scratch/cluster" "${@:2}" "$scratch/package/intarsia.deb"
}

# cluster_upgrade COMMIT
cluster_upgrade() {
  local release=$1
  once "package-$release" package_of_release
  on_cluster upgrade.sh "$scratch/package-$release/intarsia.deb"
}

# cockpit SUITE
cockpit() {
  once package debian_package
  interop/cockpit/system.sh "$1" "$scratch/$1"
  junit interop 'Cockpit.*IT' "-Dintarsia.system=$scratch/$1" "-Dintarsia.package=$scratch/package/intarsia.deb" \
    "-Dintarsia.screenshots=$PWD/target/screenshots/$1"
}

# interop_part NAME PATTERN...: a part with the test classes that match, and that no earlier part has taken.
interop_classes=$(find interop/src/test/java -name '*Test.java' | sed 's|.*/io/intarsia/||; s|\.java$||' | LC_ALL=C sort)
interop_part() {
  local class pattern taken='' rest=''
  for class in $interop_classes; do
    for pattern in "${@:2}"; do
      # shellcheck disable=SC2053
      [[ $class != $pattern && ${class##*/} != $pattern ]] || { taken+="|$class" && continue 2; }
    done
    rest+=" $class"
  done
  interop_classes=$rest
  part "interop/$1" 'tools iproute2:ip socat:socat' 'program tests:interop interop/cluster interop/directory' "program junit interop '${taken#|}'"
}

# Parts

everything=$(echo check build intarsia mvn pom.xml .mvn ./*.md docs app/cockpit $modules)
part default 'mount tools' "$everything" default_check
part maven 'mount tools' "$everything" plain_maven

for module in $modules; do
  case $module in
  interop) ;;
  # The simulations have their own part.
  core/store) part long/store tools tests:$module "junit $module '.*Test' -Dintarsia.runs=200" ;;
  app/cli) part long/cli tools "tests:$module $module/src/package" "junit $module '.*Test'" ;;
  *) [ ! -d "$module/src/test" ] || part "long/${module##*/}" tools "tests:$module" "junit $module '.*Test'" ;;
  esac
done

interop_part kills CrashTest 'Killed*' RepairKillTest
interop_part cluster ClusterFailuresTest
interop_part damage DamageTest HostileImagesTest
interop_part acceptance 'acceptance/*'
interop_part listings '*ListingTest'
interop_part file-systems 'Btrfs*' 'Xfs*' 'Dirty*' 'Random*' 'Changed*' FreeSpaceTest LvmTest
interop_part vms BackupTest BackupOfLiveImageTest RestoreTest TinyGuestTest DeployTest
interop_part mounts 'Directory*' 'Live*' 'Nbd*' MountTest
interop_part edits EditTest RebaseTest PatchTest GrowTest BootMenuTest
interop_part formats 'Qcow2*' 'Image*' CompressedImageTest CorpusTest ExactnessTest LayersTest VagrantBoxTest
interop_part other '*'
part interop/vm-backend tools 'program tests:interop' "program junit interop 'interop/modify/.*Test' -Dintarsia.backend=vm"

for commit in c666f377 16ef71bb 796f5987 1d4a2229 10a0adfb 5b29ab69 c3eb972b ad445ae0 3fc57543; do
  part earlier/$commit "commit:$commit tools procps:pgrep" 'program interop/earlier' "program interop/earlier/clients.sh $commit"
done

part clients/ssh 'openssh-server:/usr/sbin/sshd openssh-client:ssh jq:jq procps:pgrep python3:python3' 'program interop/ssh.sh' 'program interop/ssh.sh'
part clients/rclone 'rclone:rclone jq:jq python3:python3' 'program interop/rclone.sh interop/rclone-hook.py' 'program interop/rclone.sh'
part clients/rclone-s3 'rclone:rclone python3:python3' 'program interop/rclone-s3.sh interop/bucket.py' 'program interop/rclone-s3.sh'
part clients/rclone-power 'root rclone:rclone e2fsprogs:mkfs.ext4 python3:python3' 'program interop/rclone-power.sh interop/rclone-hook.py' 'program interop/rclone-power.sh'
part clients/publish 'root tools jq:jq nginx-light:nginx packer:packer vagrant:vagrant podman:podman containerd:containerd' \
  'program interop/publish.sh' 'program interop/publish.sh'
part clients/libguestfs 'mount debian tools guestfish:guestfish guestfs-tools:virt-customize cryptsetup-bin:cryptsetup kmod:depmod' \
  'program interop/libguestfs docs/guides/libguestfs.md' 'program guestfs_luks'
tempest='tempest:tempest python3-tempest:/usr/lib/python3/dist-packages/tempest'
part clients/tempest "$tempest" 'program interop/openstack' 'program interop/openstack/tempest.sh'

python=$(readlink /usr/bin/python3)
compilers='git:git gcc:gcc make:make autoconf:autoconf automake:automake libtool-bin:libtool pkg-config:pkg-config gawk:gawk perl:prove
  libacl1-dev:/usr/include/sys/acl.h libaio-dev:/usr/include/libaio.h uuid-dev:/usr/include/uuid/uuid.h xfslibs-dev:/usr/include/xfs/xfs.h'
for suite in interop/directory/suites/*; do
  case ${suite##*/} in
  fsx | fsstress | pjdfstest) needs="github $compilers" ;;
  fio) needs=fio:fio ;;
  git) needs='commit:HEAD' ;;
  glance) needs="installed:glance-api $tempest" ;;
  python) needs="lib$python-testsuite:/usr/lib/$python/test/test_os.py" ;;
  *) needs=tools ;;
  esac
  part "directory/${suite##*/}" "mount $needs" 'program interop/directory interop/openstack' "program interop/directory/live.sh ${suite##*/}"
done

part read-cache 'root python3-libnbd:nbdsh' 'program interop/read-cache.py' 'program interop/read-cache.py 300 1'

part backup/busy-guest 'root libvirtd debian tools busybox-static:/usr/share/doc/busybox-static cpio:cpio jq:jq' \
  'program interop/backup/busy-guest.sh' 'program interop/backup/busy-guest.sh'
part backup/recovery 'root libvirtd tools binutils:as iproute2:ip openssh-server:/usr/sbin/sshd swtpm-tools:swtpm_setup tpm2-tools:tpm2_unseal' \
  'program interop/backup/disaster-recovery.sh' 'program interop/backup/disaster-recovery.sh'
part backup/mirror-recovery 'mount tools binutils:as faketime:faketime iproute2:ip libvirt-daemon-system:/etc/libvirt/qemu.conf' \
  'program interop/backup/mirror-recovery.sh interop/backup/new-host.sh docs/guides/disaster-recovery.md' 'program interop/backup/mirror-recovery.sh'

needs='mount tools jq:jq procps:pkill time:/usr/bin/time'
many='program interop/many-files benchmarks/server benchmarks/server-disk.sh'
part many-files/lint 'flake8:flake8 mypy:mypy shellcheck:shellcheck' 'interop/many-files benchmarks' lint_many_files
part many-files/server "$needs" "$many" 'program on_server_disk commands.sh'
part many-files/small-host "libvirtd $needs" "$many" 'program on_server_disk hosts.sh small'
part many-files/large-host "$needs" "$many" 'program on_server_disk hosts.sh large'
part many-files/one-directory "$needs" "$many" 'program many_files ext4 700000 700000'
part many-files/ext4 "$needs" "$many" 'program many_files ext4 10000000 5000'
part many-files/xfs "$needs" "$many" 'program many_files xfs 10000000 5000'
part many-files/ntfs "$needs" "$many" 'program many_files ntfs 1200000 1000'

bootstrap='mount debian tools mmdebstrap:mmdebstrap'
for front_end in dnf zypper dnf5; do
  part rpm/$front_end "$bootstrap createrepo-c:createrepo_c" 'program interop/rpm-rebase.sh' \
    "program interop/rpm-rebase.sh $front_end"
done

for builder in mkosi vmdb2; do
  part builders/$builder "$bootstrap cpio:cpio jq:jq mtools:mcopy zstd:zstd" 'program interop/builders' "program rebuilt_bases $builder"
done

part boot/debian "$bootstrap systemd:systemctl" 'program interop/boot/disks.sh interop/boot/debian.sh' 'program boot_debian'
part boot/host-keys "$bootstrap systemd:systemctl openssh-client:ssh python3:python3" \
  'program interop/boot/disks.sh interop/boot/host-keys.sh' 'program boot_host_keys'
part boot/daily "$bootstrap virtiofsd cpio:cpio jq:jq procps:ps rsync:rsync" 'program interop/boot/small-disk.sh interop/boot/daily.sh' 'program interop/boot/daily.sh'
part boot/migration "$bootstrap jq:jq" 'program interop/boot/foreign-disks.sh interop/boot/migration.sh docs/guides/edit.md' 'program boot_migration'
part boot/virt-v2v "$bootstrap jq:jq virt-v2v:virt-v2v-in-place kmod:depmod" \
  'program interop/boot/foreign-disks.sh interop/boot/migration.sh interop/libguestfs/appliance.sh' 'program guestfs_migration'
part boot/arm64 "$bootstrap cpio:cpio qemu-system-arm:qemu-system-aarch64 qemu-efi-aarch64:/usr/share/AAVMF kmod:depmod" \
  'program interop/boot/arm64.sh' 'program interop/boot/arm64.sh'

part teams/local "$bootstrap osv" 'program interop/teams interop/builders' 'program teams_local'
part teams/guide "$bootstrap osv jq:jq" \
  'program package app/cli/src/package interop/teams interop/builders interop/openstack/transcript.py docs/guides/teams.md' teams_guide
part hardened "$bootstrap" 'program interop/hardened interop/teams/pending.sh interop/builders' 'program hardened'
part services "$bootstrap jq:jq" 'program interop/services interop/teams/pending.sh interop/builders' 'program services'

needs="$bootstrap binutils:ld grub-efi-amd64-bin:/usr/lib/grub/x86_64-efi iproute2:ip jq:jq mtools:mcopy openssl:openssl"
cloud='program interop/openstack interop/src/test/resources/dpkg-system.sh'
part openstack "$needs" "$cloud app/cli/src/package/move-from-glance docs/guides/openstack.md" 'program on_openstack guide.sh'
part directory/openstack "$needs" "$cloud" 'program on_openstack directory.sh'

hosts='program interop/hosts app/cli/src/package/intarsia app/cli/src/package/apparmor'
part hosts/lint shellcheck:shellcheck interop/hosts 'shellcheck -x interop/hosts/*.sh'
part hosts/backup "$bootstrap" "$hosts" 'on_debian_13 namespaces.sh ./backup.sh'
part hosts/doctor "$bootstrap" "$hosts" 'on_debian_13 namespaces.sh ./doctor.sh'
part hosts/run "$bootstrap systemd:systemctl" "$hosts interop/boot/disks.sh" run_on_debian_13
part hosts/apparmor "$bootstrap" "$hosts" 'on_debian_13 confined.sh apparmor ./backup.sh'
part hosts/selinux "$bootstrap" "$hosts" 'on_debian_13 confined.sh selinux ./backup.sh'
part hosts/kvm "$bootstrap cpio:cpio" "$hosts package app/cli/src/package" on_kvm_host
part hosts/nfs-fips "$bootstrap cpio:cpio" "$hosts package app/cli/src/package" nfs_in_fips_mode
part hosts/old-glibc "$bootstrap" "$hosts" 'program interop/hosts/old-glibc.sh'
part hosts/arm64 "$bootstrap qemu-user-static:qemu-aarch64-static unzip:unzip" "$hosts" 'program interop/hosts/arm64.sh'

part packages "$bootstrap umoci:umoci podman:podman runc:runc" 'program package app/cli/src/package app/cockpit/src' './package --test deb rpm tar oci'

for suite in bookworm trixie; do
  part cockpit/$suite "$bootstrap systemd-container:systemd-nspawn" \
    'program package app/cli/src/package app/cockpit/src tests:interop interop/cockpit' "cockpit $suite"
done

needs="installed:minio $bootstrap systemd-container:systemd-nspawn iproute2:ip procps:pgrep"
cluster='program package app/cli/src/package interop/cluster/libvirt interop/cluster/services.sh docs/guides/cluster.md docs/guides/nodes.md'
part cluster/guide "$needs" "$cluster" 'on_cluster guide.sh'
part cluster/migration "qemu-utils:qemu-img $needs" "$cluster" 'on_cluster migration.sh'
part cluster/peers "mtools:mcopy syslinux:syslinux $needs" "$cluster" 'on_cluster peers.sh'
part cluster/failover "$needs" "$cluster" 'on_cluster failover.sh'
part cluster/upgrade "commit:3fc57543 $needs" "$cluster" 'cluster_upgrade 3fc57543'
part cluster/transactions 'root installed:minio tools' 'program interop/cluster/services.sh interop/cluster/transactions docs/guides/cluster.md' \
  'program interop/cluster/transactions/run.sh'

part simulations '' tests:core/store 'simulate 30000 5000'
