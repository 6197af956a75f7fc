package io.intarsia.library.host;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostSystem.Family;

/** The software that Intarsia needs on its host, and the packages that provide it there. */
public enum HostPackage {
  QEMU("QEMU for x86", "qemu-system-x86", "qemu-kvm"),
  QEMU_ARM("QEMU for arm64", "qemu-system-arm", "qemu-kvm"),
  QEMU_IMG("qemu-img", "qemu-utils", "qemu-img"),
  QEMU_USER("QEMU's static user-mode emulators", "qemu-user-static", "qemu-user-static"),
  OVMF("OVMF", "ovmf", "edk2-ovmf"),
  AAVMF("UEFI firmware for QEMU on ARM", "qemu-efi-aarch64", "edk2-aarch64"),
  VIRSH("virsh", "libvirt-clients", "libvirt-client"),
  LIBVIRT("libvirt's QEMU driver", "libvirt-daemon-system", "libvirt-daemon-kvm"),
  SSH("the OpenSSH client", "openssh-client", "openssh-clients"),
  IPROUTE("iproute2", "iproute2", "iproute"),
  SFDISK("sfdisk", "fdisk", "util-linux"),
  KERNEL(
      "a Linux kernel with its modules",
      System.getProperty("os.arch", "").equals("aarch64")
          ? "linux-image-cloud-arm64"
          : "linux-image-cloud-amd64",
      "kernel-core"),
  BUSYBOX("BusyBox", "busybox-static", "busybox"),
  KMOD("kmod"),
  PYTHON("python3"),
  POLICYCOREUTILS("policycoreutils"),
  NTFSRESIZE("ntfsresize", "ntfs-3g", "ntfsprogs"),
  NTFS_3G("ntfs-3g"),
  BTRFS("btrfs-progs"),
  E2FSPROGS("e2fsprogs"),
  MTOOLS("mtools"),
  LVM("lvm2"),
  XFSPROGS("xfsprogs"),
  FUSE("fuse3"),
  OPENSSL("openssl"),
  RCLONE("rclone"),
  UTIL_LINUX("util-linux"),
  FINDUTILS("findutils");

  private final String generic;
  private final String debian;
  private final String redHat;

  HostPackage(String everywhere) {
    this(everywhere, everywhere, everywhere);
  }

  HostPackage(String generic, String debian, String redHat) {
    this.generic = generic;
    this.debian = debian;
    this.redHat = redHat;
  }

  /** Throws unless a program of this package is installed. */
  public void require(String program) throws LibraryException {
    if (!HostProgram.exists(program)) {
      throw new LibraryException(program + " is not installed; " + advice());
    }
  }

  /** How to get it on this host: {@code install the package qemu-utils}. */
  public String advice() {
    return advice(HostSystem.current().family());
  }

  String advice(Family family) {
    return switch (family) {
      // Debian's QEMU recommends a gigabyte of desktop libraries.
      case DEBIAN ->
          install(debian)
              + (this == QEMU || this == QEMU_ARM ? " with --no-install-recommends" : "");
      // Debian's QEMU and libvirt packages would remove Proxmox VE's own.
      case PROXMOX ->
          switch (this) {
            case QEMU, QEMU_ARM, QEMU_IMG -> install("pve-qemu-kvm");
            case OVMF -> install("pve-edk2-firmware");
            case AAVMF -> install("pve-edk2-firmware-aarch64");
            case VIRSH, LIBVIRT ->
                "Proxmox VE does not use libvirt; see 'Other hypervisors' in docs/guides/backup.md";
            default -> install(debian);
          };
      case RHEL ->
          switch (this) {
            case NTFSRESIZE, NTFS_3G, BTRFS, BUSYBOX, RCLONE -> install(redHat) + " from EPEL";
            case QEMU_USER -> "install " + generic + ", which this distribution does not package";
            case QEMU_ARM ->
                install(redHat) + " on an arm64 host; this distribution does not emulate arm64";
            default -> install(redHat);
          };
      case FEDORA ->
          switch (this) {
            case QEMU -> install("qemu-system-x86-core");
            case QEMU_ARM -> install("qemu-system-aarch64-core");
            default -> install(redHat);
          };
      case OTHER -> "install " + generic;
    };
  }

  private static String install(String name) {
    return "install the package " + name;
  }
}
