package io.intarsia.maintain.system;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.maintain.disk.Part;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What to mount as the root directory. It is decided before a back end is started.
 *
 * @param parts all that have a file system
 * @param subvolume of Btrfs; null for the default
 * @param isSystem whether the file systems in its fstab are mounted too
 */
record MountPlan(
    DiskDetails layout, List<Part> parts, Part root, @Nullable String subvolume, boolean isSystem) {
  private static final String BTRFS = "btrfs";

  /** For a whole system, or else for the named part. */
  static MountPlan of(DiskDetails layout, int disk, @Nullable Root system, @Nullable String name)
      throws LibraryException {
    List<Part> all = Part.of(layout, disk);
    List<Part> parts = all.stream().filter(each -> each.details().filesystem() != null).toList();
    if (system == null && name != null) {
      Part part = find(layout, all, name);
      part.fileSystem();
      return new MountPlan(layout, parts, part, null, false);
    }
    Part root =
        parts.stream()
            .filter(part -> system != null && part.name().equals(system.partition()))
            .findAny()
            .orElseThrow(() ->
                Part.error(
                    "no mountable root file system was found: specify a partition or volume as listed by"
                        + " 'intarsia show'",
                    layout.partitions()));
    return new MountPlan(
        layout, parts, root, subvolume(root, Objects.requireNonNull(system)), true);
  }

  private static Part find(DiskDetails layout, List<Part> parts, String name)
      throws LibraryException {
    return parts.stream()
        .filter(part -> part.name().equals(name))
        .findAny()
        .orElseThrow(() ->
            Part.error(
                "there is no mountable partition or volume '"
                    + name
                    + "'; available: "
                    + String.join(", ", parts.stream().map(Part::name).toList()),
                layout.partitions().stream().filter(place -> place.name().equals(name)).toList()));
  }

  private static @Nullable String subvolume(Part root, Root system) throws LibraryException {
    String directory = system.directory();
    boolean isBtrfs = root.fileSystem().type().equals(BTRFS);
    if (directory != null && !isBtrfs) {
      throw new LibraryException(
          "the guest's root directory is not at the top of partition "
              + root.name()
              + ", but in its subdirectory "
              + directory
              + "; this layout is supported only on Btrfs");
    }
    return isBtrfs && directory == null && system.system() != null ? "/" : directory;
  }
}
