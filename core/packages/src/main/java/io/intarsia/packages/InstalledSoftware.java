package io.intarsia.packages;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The software of a version.
 *
 * @param system the one that boots; null where no operating system was found
 * @param packages by manager, name, version and architecture
 * @param notes package databases that could not be read, with the reason, for people
 * @param containers the containers and snaps whose system packages are not listed, for people
 * @param defaultKernels those of the system's kernels that may boot by default; empty if that is
 *     unknown, or if there is only one
 */
public record InstalledSoftware(
    @Nullable OperatingSystem system,
    List<InstalledPackage> packages,
    List<String> notes,
    List<String> containers,
    List<String> defaultKernels) {
  /** Ends the note on a registry hive of a Windows that was running or hibernated. */
  public static final String UNAPPLIED_LOGS =
      "the hive has unapplied transaction logs, so recent changes may be missing";

  public InstalledSoftware {
    packages = List.copyOf(packages);
    notes = List.copyOf(notes);
    containers = List.copyOf(containers);
    defaultKernels = List.copyOf(defaultKernels);
  }

  public InstalledSoftware withPackages(List<InstalledPackage> other) {
    return new InstalledSoftware(system, other, notes, containers, defaultKernels);
  }

  public InstalledSoftware withNotes(List<String> other) {
    return new InstalledSoftware(system, packages, other, containers, defaultKernels);
  }

  public InstalledSoftware withDefaultKernels(List<String> other) {
    return new InstalledSoftware(system, packages, notes, containers, other);
  }

  /** The system whose release applies to a package; null if it is unknown. */
  public @Nullable OperatingSystem systemOf(InstalledPackage each) {
    OtherSystem other = each.otherSystem();
    return other == null ? system : other.system();
  }

  /** Whether a package is part of a kernel that is known not to boot by default. */
  public boolean isNonDefaultKernel(InstalledPackage each) {
    return system != null
        && each.otherSystem() == null
        && !defaultKernels.isEmpty()
        && system.kernels().stream().anyMatch(kernel -> KernelPackages.isPartOf(each, kernel))
        && defaultKernels.stream().noneMatch(kernel -> KernelPackages.isPartOf(each, kernel));
  }
}
