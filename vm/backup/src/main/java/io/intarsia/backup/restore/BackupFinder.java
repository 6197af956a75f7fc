package io.intarsia.backup.restore;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the name or UUID of a VM, or the name of an image, to a backup. Several VMs can have the
 * same name: one was rebuilt, or they are on different hosts.
 */
record BackupFinder(LibraryServices library, Consumer<String> warnings) {

  /**
   * Finds the version.
   *
   * @param text a name or UUID, optionally followed by {@code @} and a version
   * @throws LibraryException if there is no such backup, or the name is ambiguous
   */
  VersionDetails find(String text) throws IOException {
    int at = text.lastIndexOf('@');
    ImageReference suffix = at < 0 ? null : parse("vm" + text.substring(at));
    String name = nameIn(text);
    Integer number = suffix == null ? null : suffix.version();
    LocalDate lastDay = suffix == null || suffix.selectsDefault() ? null : suffix.lastDay();

    List<KnownVm> known =
        new KnownVms(library, name, lastDay, warnings).search(/* everywhere= */ false);
    List<KnownVm> matches = known.stream().filter(vm -> vm.matches(name)).toList();
    if (number != null && matches.stream().anyMatch(vm -> vm.image().equals(name))) {
      return library.show(new ImageReference(name, number));
    }
    if (matches.isEmpty() && lastDay != null) {
      matches = underEarlierNames(name, lastDay);
    }
    if (matches.isEmpty()) {
      if (suffix == null && at > 0) {
        throw new NoSuchVersionException(
            "no matching backup found for '"
                + text
                + "'; a version is a number, 'latest', 'default' or a date, as in NAME@3 or"
                + " NAME@2026-12-01. Run 'intarsia backups' to list the VMs");
      }
      return notAVm(text, name);
    }
    KnownVm vm = choose(name, matches);
    VersionDetails version =
        library.show(
            number == null && vm.laterVms() > 0
                ? new ImageReference(vm.image(), vm.version())
                : new ImageReference(vm.image(), number, lastDay));
    if (suffix == null && vm.laterVms() == 0) {
      warnOfNewer(version.summary(), vm);
    }
    for (KnownVm other : known) {
      if (!other.uuid().equals(vm.uuid())) {
        if (other.name().equals(vm.name()) && !vm.uuid().equalsIgnoreCase(name)) {
          warnings.accept("another VM is also named '" + vm.name() + "': " + other);
        }
      } else if (other.last().isAfter(vm.last()) && !other.image().equals(vm.image())) {
        warnings.accept("this VM has a newer backup in another image: " + other);
      }
    }
    return version;
  }

  /** The text without its version. A VM's name may itself contain {@code @}. */
  static String nameIn(String text) {
    int at = text.lastIndexOf('@');
    return at < 0 || parse("vm" + text.substring(at)) == null ? text : text.substring(0, at);
  }

  /** A renamed VM has its earlier backups in other images. */
  private List<KnownVm> underEarlierNames(String name, LocalDate lastDay) throws IOException {
    List<KnownVm> current =
        new KnownVms(library, name, null, warnings)
            .search(/* everywhere= */ false).stream().filter(vm -> vm.matches(name)).toList();
    if (current.isEmpty()) {
      return current;
    }
    String uuid = choose(name, current).uuid();
    return new KnownVms(library, uuid, lastDay, warnings)
        .search(/* everywhere= */ true).stream().filter(vm -> vm.uuid().equals(uuid)).toList();
  }

  private void warnOfNewer(VersionSummary chosen, KnownVm vm) throws IOException {
    List<VersionSummary> versions = library.versions(vm.image());
    List<Integer> order = versions.stream().map(VersionSummary::version).toList();
    if (order.indexOf(chosen.version()) < order.indexOf(vm.version())) {
      warnings.accept(
          "restoring the default version of " + vm.image() + "; the newest backup is " + vm);
      return;
    }
    versions.reversed().stream()
        .filter(each -> Instant.parse(each.created()).isAfter(Instant.parse(chosen.created())))
        .findFirst()
        .ifPresent(other ->
            warnings.accept(
                "restoring %1$s@%2$d as the newest backup, although %1$s@%3$d has a later date (%4$s); a clock may have been wrong"
                    .formatted(vm.image(), chosen.version(), other.version(), other.created())));
  }

  private static @Nullable ImageReference parse(String text) {
    try {
      return ImageReference.parse(text);
    } catch (LibraryException e) {
      return null;
    }
  }

  /** The text may still be the ID of a version. Otherwise the library explains what is wrong. */
  private VersionDetails notAVm(String text, String name) throws IOException {
    ImageReference reference = parse(text);
    if (reference == null) {
      throw new NoSuchVersionException(
          "no matching backup found for VM '" + name + "'; run 'intarsia backups' to list the VMs");
    }
    return library.show(reference);
  }

  /** The VM that had the name last, provided that it clearly replaced all others. */
  private static KnownVm choose(String name, List<KnownVm> named) throws LibraryException {
    List<KnownVm> originals =
        named.stream().filter(vm -> named.stream().noneMatch(vm::yieldsTo)).toList();
    List<KnownVm> matches = originals.isEmpty() ? named : originals;
    KnownVm newest =
        matches.stream()
            .max(Comparator.comparingLong(KnownVm::imageId).thenComparingInt(vm -> -vm.laterVms()))
            .orElseThrow();
    if (!matches.stream().allMatch(vm -> vm.uuid().equals(newest.uuid()) || newest.replaced(vm))) {
      throw new LibraryException(
          "'"
              + name
              + "' matches several VMs; specify a UUID or IMAGE@VERSION: "
              + matches.stream().map(KnownVm::toString).collect(Collectors.joining("; ")));
    }
    // One VM can have several images. The backup list knows the latest, whatever the clocks did.
    return matches.stream()
        .filter(vm -> vm.uuid().equals(newest.uuid()))
        .max(
            Comparator.comparing((KnownVm vm) -> vm.image().equals(name))
                .thenComparing(vm -> vm.host() != null)
                .thenComparing(KnownVm::last))
        .orElseThrow();
  }
}
