package io.intarsia.packages;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The software of a version.
 *
 * @param system null where no operating system was found
 * @param packages by manager, name, version and architecture
 * @param notes package databases that could not be read, with the reason, for people
 */
public record InstalledSoftware(
    @Nullable OperatingSystem system, List<InstalledPackage> packages, List<String> notes) {
  public InstalledSoftware {
    packages = List.copyOf(packages);
    notes = List.copyOf(notes);
  }
}
