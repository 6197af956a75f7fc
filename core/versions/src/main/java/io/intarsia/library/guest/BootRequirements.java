package io.intarsia.library.guest;

import io.intarsia.library.guest.BootRequirement.Kind;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.view.StoredImage;
import io.intarsia.store.ChunkReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The devices that a version's Linux systems need to boot, and whether it has them. A missing one
 * proves little, since it may be on another disk or in an unused menu. Versions are therefore
 * compared.
 */
public final class BootRequirements {
  private final List<BootRequirement> all = new ArrayList<>();
  private boolean hasSystem;
  private boolean hasMenu;
  private long readablePlaces;
  private long opaquePlaces;

  private BootRequirements() {}

  /** For disks on which nothing can be read. */
  public static BootRequirements none() {
    return new BootRequirements();
  }

  public static BootRequirements of(ChunkReader reader, StoredImage image) throws IOException {
    GuestFileSystems fileSystems = new GuestFileSystems(reader, image);
    MountSource source = new MountSource(image, fileSystems);
    BootRequirements result = new BootRequirements();
    SystemChoice choice = fileSystems.systems();
    List<String> systems = new ArrayList<>();
    for (Root root : choice.systems()) {
      String prefix = choice.systems().size() > 1 ? choice.name(root) + ":" : "";
      List<BootRequirement> mounts =
          new FstabRequirements(source, root).list(prefix, systems.isEmpty());
      if (root.system() != null || !mounts.isEmpty()) {
        systems.add(root.partition());
        result.all.addAll(mounts);
      }
    }
    for (BootLoaders.Found menu : BootLoaders.menus(image, fileSystems)) {
      result.all.addAll(new MenuRequirements(source, systems, menu).list());
      result.hasMenu = true;
    }
    result.all.sort(Comparator.comparing(BootRequirement::kind));
    result.hasSystem = !systems.isEmpty();
    result.readablePlaces =
        image.places().stream().filter(place -> place.fileSystem() != null).count();
    result.opaquePlaces = image.places().stream().filter(source::isOpaque).count();
    return result;
  }

  public boolean areMet() {
    return all.stream().allMatch(BootRequirement::isMet);
  }

  /** What an earlier version found and this one does not, as clauses. */
  public List<String> brokenSince(BootRequirements earlier) {
    if (opaquePlaces > earlier.opaquePlaces && readablePlaces < earlier.readablePlaces) {
      return List.of(); // a file system was encrypted or converted, and may have any identifier
    }
    if (earlier.hasSystem && !hasSystem && earlier.all.stream().anyMatch(BootRequirement::isMet)) {
      return List.of("the root file system is missing or unreadable");
    }
    if (earlier.hasMenu && !hasMenu && readablePlaces < earlier.readablePlaces) {
      return List.of("the file system with the boot menu is missing or unreadable");
    }
    return problems(all.stream().filter(each -> !each.isMet() && earlier.met(each)));
  }

  /** The problems that need no comparison: those of a system whose root no menu finds. */
  public List<String> evidentProblems() {
    List<BootRequirement> roots =
        all.stream().filter(each -> each.kind() == Kind.ROOT_DEVICE).toList();
    return hasSystem && opaquePlaces == 0 && roots.stream().noneMatch(BootRequirement::isMet)
        ? problems(roots.stream())
        : List.of();
  }

  /** Whether this version met a later one's requirement, or was complete without it. */
  private boolean met(BootRequirement later) {
    List<BootRequirement> same = all.stream().filter(later::corresponds).toList();
    return same.isEmpty()
        ? later.mustBeInImage() && findsRoot()
        : same.stream().allMatch(BootRequirement::isMet);
  }

  private boolean findsRoot() {
    return all.stream()
        .anyMatch(each ->
            each.isMet() && (each.kind() == Kind.ROOT_ENTRY || each.kind() == Kind.ROOT_DEVICE));
  }

  /** The texts quote the guest's files, and go to a terminal. */
  private static List<String> problems(Stream<BootRequirement> unmet) {
    return unmet
        .map(each -> String.valueOf(each.problem()).replaceAll("\\p{Cc}", "?"))
        .distinct()
        .toList();
  }
}
