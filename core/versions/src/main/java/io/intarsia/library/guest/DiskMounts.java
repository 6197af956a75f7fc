package io.intarsia.library.guest;

import java.util.regex.Pattern;

/** Tells the mounts of a machine's own disks from those whose files no image would contain. */
final class DiskMounts {
  /** Excludes network shares and virtual file systems. A path may be a file or a directory. */
  private static final Pattern SOURCE =
      Pattern.compile("(?is)((\\w+#)?/(?!/)|(PART)?(UUID|LABEL)=|ID=).+");

  private static final Pattern OVERLAY_TYPE = Pattern.compile("aufs|.*(overlay|unionfs).*");

  private static final Pattern TRANSIENT_DEVICE =
      Pattern.compile(
          "/dev/((cdrom|cdrw|dvd|dvdrw|fd|floppy|fuse|loop|ram|scd|shm|sr|zram)\\d*|disk/(cloud/azure_|azure/)resource.*)");

  private static final Pattern OPTICAL_TYPE = Pattern.compile("iso9660|udf");
  private static final Pattern REMOVABLE_POINT =
      Pattern.compile("(/media|/mnt)?/(cdrom|dvd|floppy|usb)\\d*");

  private DiskMounts() {}

  /** Whether the guest mounts the entry at boot, from a disk that belongs in its image. */
  static boolean isExpected(Fstab.Line line) {
    return line.isAutomatic()
        && isLocal(line)
        && !TRANSIENT_DEVICE.matcher(line.device()).matches()
        && !OPTICAL_TYPE.matcher(line.type()).find()
        && !REMOVABLE_POINT.matcher(line.directory()).matches()
        && !isEphemeral(line);
  }

  /** Whether the files are on the machine itself. */
  static boolean isLocal(Fstab.Line line) {
    return (SOURCE.matcher(line.device()).matches() && !line.type().matches("9p|virtiofs|vboxsf"))
        || line.type().equals("zfs")
        || isOverlay(line);
  }

  static boolean isOverlay(Fstab.Line line) {
    return OVERLAY_TYPE.matcher(line.type()).matches();
  }

  /** cloud-init adds an entry for the instance's scratch disk. */
  private static boolean isEphemeral(Fstab.Line line) {
    return line.directory().equals("/mnt") && line.options().contains("comment=cloudconfig");
  }
}
