package io.intarsia.library.guest;

import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells whether a version has the file system that an fstab entry or {@code root=} asks for. */
record MountSource(StoredImage image, GuestFileSystems fileSystems) {
  private static final Pattern DEVICE = Pattern.compile("(?i)((PART)?(UUID|LABEL)=|/dev/)[^$]*");

  /** Only the running machine knows what these stand for. */
  private static final Pattern ASSIGNED_AT_BOOT =
      Pattern.compile(
          "/dev/(root|nfs|(bcache|dm-|drbd|mtdblock|nbd|pmem|ram|rbd|zram)\\d.*"
              + "|(cciss/|dasd|gpt-auto-|ubd|zvol/|disk/(?!by-id/(dm|md)-)).*)|.*/PARTNROFF=.*");

  /**
   * Why an entry cannot be mounted, as a clause that follows "which"; null if it may be.
   *
   * @param from the place of the system or menu that has the entry
   * @param fstab tells the name of the system's disk
   * @param isExpected whether a readable place is the right one
   */
  @Nullable String problem(
      Fstab.Line line, String from, List<Fstab.Line> fstab, Predicate<StoredPlace> isExpected)
      throws IOException {
    if (!DEVICE.matcher(line.device()).matches()
        || ASSIGNED_AT_BOOT.matcher(line.device()).matches()) {
      return null;
    }
    String problem = "is not in the image";
    for (StoredPlace place : candidates(line, from, fstab)) {
      problem =
          place.fileSystem() == null || isExpected.test(place)
              ? problem(line, place)
              : "is " + place.name() + ", not the root file system";
      if (problem == null) {
        break;
      }
    }
    return problem;
  }

  private List<StoredPlace> candidates(Fstab.Line line, String from, List<Fstab.Line> fstab)
      throws IOException {
    if (line.device().matches("/dev/(md\\d+(p\\d+)?|md/.*:.*|disk/by-id/md-name-.*)")) {
      // These names depend on the host name.
      return image.places().stream().filter(place -> place.name().startsWith("md/")).toList();
    }
    Fstab.Line anyType = new Fstab.Line(line.device(), line.directory(), "auto", line.options());
    List<StoredPlace> found = new ArrayList<>(fileSystems.devices(from, fstab).find(anyType));
    found.addAll(fileSystems.devices(from, List.of()).find(anyType));
    StoredPlace whole = image.partition(0, 0);
    if (whole != null && line.device().equals("/dev/xvda1")) {
      found.add(whole); // Xen can attach a bare file system as a partition
    }
    return found;
  }

  private @Nullable String problem(Fstab.Line line, StoredPlace place) throws IOException {
    FileSystemManifest fs = place.fileSystem();
    if (fs == null) {
      return isOpaque(place) || line.options().contains("x-systemd.makefs")
          ? null
          : "has no readable file system";
    }
    if (FileSystems.hasReader(line.type()) && !family(line.type()).equals(family(fs.type()))) {
      return "is " + fs.type() + ", not " + line.type();
    }
    String uuid = line.device().replaceFirst("(?i)^UUID=", "");
    if (fs.type().matches("vfat|ext.|xfs|btrfs")
        && uuid.equalsIgnoreCase(fs.uuid())
        && !uuid.equals(fs.uuid())) {
      return "must be written as " + fs.uuid(); // udev's links are case-sensitive
    }
    String subvolume = fs.type().equals("btrfs") ? line.subvolume() : null;
    return subvolume == null || new GuestDirectory(fileSystems.reader(), fs, "").has(subvolume)
        ? null
        : "has no subvolume " + subvolume;
  }

  /** Whether a place is of a type that hides its identifiers from Intarsia, such as LUKS. */
  boolean isOpaque(StoredPlace place) {
    String signature = place.signature();
    return signature != null
        && !FileSystems.hasReader(signature)
        && image.unlisted().contains(place);
  }

  private static String family(String type) {
    return type.startsWith("ext") ? "ext" : type;
  }
}
