package io.intarsia.maintain.disk;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.Fstab;
import io.intarsia.library.guest.FstabDevices;
import io.intarsia.library.view.StoredPlace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the partitions and volumes that a guest mounts besides its root, such as {@code /boot}. */
public final class SystemParts {
  private SystemParts() {}

  public record Mount(Part part, Fstab.Line line) {}

  /** The fstab mounts of the available parts, except {@code /}. */
  public static List<Mount> mounts(FstabDevices devices, List<Fstab.Line> fstab, List<Part> parts)
      throws IOException {
    List<Mount> mounts = new ArrayList<>();
    for (Fstab.Line line : fstab) {
      Part part =
          line.directory().equals("/") || !line.isAutomatic() ? null : find(devices, line, parts);
      if (part != null && part.details().filesystem() != null) {
        mounts.add(new Mount(part, line));
      }
    }
    return mounts;
  }

  private static @Nullable Part find(FstabDevices devices, Fstab.Line line, List<Part> parts)
      throws IOException {
    String name = find(devices, line, parts.stream().map(Part::name).collect(Collectors.toSet()));
    return parts.stream().filter(part -> part.name().equals(name)).findAny().orElse(null);
  }

  /** The one of these partitions and volumes that an entry mounts, if any. */
  public static @Nullable String find(FstabDevices devices, Fstab.Line line, Set<String> parts)
      throws IOException {
    List<String> names = devices.find(line).stream().map(StoredPlace::name).toList();
    List<String> found = names.stream().filter(parts::contains).toList();
    if (found.size() > 1 && line.isAutomatic()) {
      throw new LibraryException(
          "the image's /etc/fstab mounts %s at %s, which could be %s; make that device unique, for example with 'edit --no-mount'"
              .formatted(line.device(), line.directory(), String.join(" or ", names)));
    }
    return found.isEmpty() ? null : found.getFirst();
  }
}
