package io.intarsia.packages;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The software of a version.
 *
 * @param system the one that boots; null where no operating system was found
 * @param packages by manager, name, version and architecture
 * @param notes package databases that could not be read, with the reason, for people
 */
public record InstalledSoftware(
    @Nullable OperatingSystem system, List<InstalledPackage> packages, List<String> notes) {
  public InstalledSoftware {
    packages = List.copyOf(packages);
    notes = List.copyOf(notes);
  }

  /** The system whose release applies to a package; null if it is unknown. */
  public @Nullable OperatingSystem systemOf(InstalledPackage each) {
    OtherSystem other = each.otherSystem();
    return other == null ? system : other.system();
  }
}
