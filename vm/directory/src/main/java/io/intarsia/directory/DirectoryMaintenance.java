package io.intarsia.directory;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.directory.checkpoint.DirectoryCheckpoint;
import io.intarsia.directory.recovery.DatabaseFile;
import io.intarsia.directory.recovery.DirectoryLayout;
import io.intarsia.fuse.kernel.StoreMounts;
import io.intarsia.library.DirectoryService;
import io.intarsia.library.LocalServices;
import io.intarsia.library.directory.DirectoryDamage;
import io.intarsia.library.directory.ServiceImages;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.maintenance.DirectoryUsage;
import io.intarsia.library.maintenance.VerifyResult.Damage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What {@code stats}, {@code gc}, {@code verify}, {@code repair} and {@code mirror} do for the live
 * directory.
 */
public final class DirectoryMaintenance implements DirectoryService {
  /** Whether the store has a live directory on this host. */
  public static boolean exists(LocalServices library) {
    return !library.isMirror()
        && Files.isDirectory(new DirectoryLayout(library.directory()).root());
  }

  /**
   * Whether a path is the mount point of the store's live directory, or its folder in the store.
   */
  public static boolean isAt(LocalServices library, Path path) throws IOException {
    if (!exists(library) || !Files.isDirectory(path)) {
      return false;
    }
    try (StoreMounts mounts = new StoreMounts(library.directory(), LiveDirectory.MOUNT_SOURCE)) {
      return Files.isSameFile(path, new DirectoryLayout(library.directory()).root())
          || mounts.mountPoints().contains(path.toRealPath());
    }
  }

  /** Saves the current state in the store. Returns a message for each file that is not included. */
  public static List<String> checkpoint(LocalServices library, Consumer<String> warnings)
      throws IOException {
    return new DirectoryAccess(library, warnings).ask(ControlRequest.CHECKPOINT, List.of());
  }

  /** Whether an incomplete checkpoint may lack data that an earlier one had. */
  public static boolean hasGaps(LocalServices library) {
    try {
      return !new DirectoryAccess(library).ask(ControlRequest.GAPS, List.of()).isEmpty();
    } catch (IOException e) {
      DebugLog.ignored("a directory that cannot be opened does not change its checkpoint", e);
      return false;
    }
  }

  /** Recreates the directory in a store that has only its checkpoint. Returns warnings. */
  public static List<String> restore(LocalServices library) throws IOException {
    ServiceImages images = library.serviceImages();
    if (images.names(DirectoryCheckpoint.IMAGE_PREFIX).isEmpty()
        && images.names(DatabaseFile.IMAGE_PREFIX).isEmpty()) {
      return List.of();
    }
    try (OpenDirectory directory =
        OpenDirectory.open(library, new DirectoryAccess(library).options(false))) {
      return directory.warnings();
    }
  }

  @Override
  public DirectoryUsage usage(LocalServices library) throws IOException {
    List<Long> numbers =
        new DirectoryAccess(library)
            .ask(ControlRequest.USAGE, List.of()).stream().map(Long::valueOf).toList();
    return numbers.isEmpty()
        ? DirectoryUsage.NONE
        : new DirectoryUsage(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3));
  }

  @Override
  public void releaseDeleted(LocalServices library) throws IOException {
    ControlSocket.ask(new DirectoryLayout(library.directory()), ControlRequest.RELEASE, List.of());
  }

  @Override
  public List<Damage> verify(LocalServices library, List<Damage> found) throws IOException {
    DirectoryAccess access = new DirectoryAccess(library);
    List<Damage> all = new ArrayList<>(DirectoryDamage.renamed(found, paths(access, found)));
    all.addAll(ownDamage(access));
    return all;
  }

  private static Map<String, List<String>> paths(DirectoryAccess access, List<Damage> found)
      throws IOException {
    List<String> versions = List.copyOf(DirectoryDamage.hiddenVersions(found));
    Map<String, List<String>> paths = new HashMap<>();
    try {
      List<String> pairs =
          versions.isEmpty() ? versions : access.ask(ControlRequest.PATHS, versions);
      for (int i = 0; i < pairs.size(); i += 2) {
        paths.computeIfAbsent(pairs.get(i), _ -> new ArrayList<>()).add(pairs.get(i + 1));
      }
    } catch (DatabaseFile.UnusableException e) {
      DebugLog.ignored("the database's own damage is reported separately", e);
    }
    return paths;
  }

  private static List<Damage> ownDamage(DirectoryAccess access) throws IOException {
    List<Damage> damage = new ArrayList<>();
    try {
      List<String> pairs = access.ask(ControlRequest.DAMAGE, List.of());
      for (int i = 0; i < pairs.size(); i += 2) {
        damage.add(DirectoryDamage.of(pairs.get(i), pairs.get(i + 1)));
      }
    } catch (DatabaseFile.UnusableException e) {
      DirectoryLayout layout = access.layout();
      damage.add(DirectoryDamage.of(layout.relative(layout.database()), e.what()));
    }
    return damage;
  }

  @Override
  public Repaired repair(LocalServices library, List<Damage> found) throws IOException {
    DirectoryAccess access = new DirectoryAccess(library);
    Repaired done = new Repaired(0, List.of(), List.of());
    if (!ownDamage(access).isEmpty()) {
      if (access.isMounted()) {
        throw new LibraryException("it is mounted; unmount it, and run 'intarsia repair' again");
      }
      try (OpenDirectory directory = OpenDirectory.open(library, access.options(true))) {
        done = new DirectoryRepair(directory).run();
      }
    }
    if (paths(access, found).values().stream()
        .flatMap(List::stream)
        .noneMatch(Set.of(DirectoryReports.CHECKPOINT, DirectoryReports.DELETED)::contains)) {
      return done;
    }
    access.ask(ControlRequest.RENEW_CHECKPOINT, List.of());
    List<String> notes = new ArrayList<>(done.notes());
    notes.add("the live directory has a new checkpoint, which replaces a damaged one");
    return new Repaired(done.damagedFiles() + 1, notes, done.lostFiles());
  }
}
