package io.intarsia.library.service;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.library.spare.SpareCopies;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.inventory.ServiceText;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Small text files that a service keeps in the store, such as its accounts. Each is replaced
 * atomically and durably, and is encrypted if the store is. Safe for concurrent threads and
 * processes. Specified in docs/internals/formats/service.md.
 */
public final class ServiceFiles {
  /** The longest text, in bytes. */
  public static final int MAX_BYTES = ServiceText.MAX_BYTES;

  private final Workspaces workspaces;

  /**
   * @param workspaces of an administrator
   */
  public ServiceFiles(Workspaces workspaces) {
    this.workspaces = workspaces;
  }

  /** Follows the number of the store's data key without further requests; 1 if it has none. */
  public IntSupplier dataKey() throws IOException {
    return workspaces.call(Workspace::keys) instanceof KeyRing ring ? ring::epoch : () -> 1;
  }

  /** Computes a file's new text from its current one. */
  @FunctionalInterface
  public interface Change {
    /**
     * Computes the new text. May be called more than once.
     *
     * @param before null if the file does not exist
     * @return null to delete the file, or to empty a list of backups
     */
    @Nullable String apply(@Nullable String before) throws IOException;
  }

  /**
   * Reads a text.
   *
   * @param name of letters, digits, {@code -} and {@code /}
   * @return null if there is none
   * @throws DamagedException if it is damaged or lost, and has no intact spare copy
   */
  public @Nullable String read(String name) throws IOException {
    return workspaces.call(workspace -> Optional.ofNullable(read(workspace, name))).orElse(null);
  }

  /** Reads a text within a running call. */
  public static @Nullable String read(Workspace workspace, String name) throws IOException {
    return ServiceStore.of(workspace.store()).read(ServicePaths.of(name));
  }

  /** A number that almost certainly changes when the text does; 0 if the file does not exist. */
  public long stamp(String name) throws IOException {
    return workspaces.call(workspace -> stamp(workspace, name));
  }

  /** The variant for use within a running call. */
  public static long stamp(Workspace workspace, String name) throws IOException {
    return ServiceStore.of(workspace.store()).stamp(ServicePaths.of(name));
  }

  /** This host, if services on other hosts share these files; otherwise null. */
  public @Nullable StoreHost host() {
    return workspaces.location().host();
  }

  /** The time by the clock that all hosts of the store share. */
  public Instant now() throws IOException {
    return workspaces.call(Workspace::now);
  }

  /** The names that begin with {@code folder}, which ends with {@code /}, sorted. */
  public List<String> list(String folder) throws IOException {
    return workspaces.call(workspace -> list(workspace, folder));
  }

  /** Lists a folder within a running call. */
  public static List<String> list(Workspace workspace, String folder) throws IOException {
    return ServiceStore.of(workspace.store()).list(ServicePaths.FOLDER + folder).stream()
        .map(ServicePaths::nameOf)
        .toList();
  }

  /** Adds the spare copies that an earlier release has not written, if the store is writable. */
  public void completeCopies() throws IOException {
    workspaces.run(
        workspace -> SmallFiles.completeCopies(workspace.store(), /* includesRecords= */ false));
  }

  /**
   * Gives up the essential files that have no usable copy in the store, and returns their paths.
   */
  public List<String> discardLost() throws IOException {
    return workspaces.call(workspace -> SmallFiles.discardLost(workspace.store()));
  }

  /** Replaces a text, or deletes it, while no other process does. */
  public void change(String name, Change change) throws IOException {
    workspaces.run(workspace -> replace(workspace, declared(name), change, false));
  }

  /** Changes a text within a running call. */
  public static void change(Workspace workspace, String name, Change change) throws IOException {
    replace(workspace, declared(name), change, false);
  }

  /** Replaces a text, treating it as missing if it is damaged and has no intact spare copy. */
  public void changeOrBeginAnew(String name, Change change) throws IOException {
    workspaces.run(workspace -> replace(workspace, declared(name), change, true));
  }

  /** The variant for use within a running call. */
  public static void changeOrBeginAnew(Workspace workspace, String name, Change change)
      throws IOException {
    replace(workspace, declared(name), change, true);
  }

  private static String declared(String name) {
    String file = ServicePaths.of(name);
    StoreFile kind = StoreFile.require(file);
    if (kind == StoreFile.FOREIGN || kind == StoreFile.SERVICE_COPY) {
      throw new IllegalArgumentException(file + " is not declared in StoreFile");
    }
    return file;
  }

  private static void replace(
      Workspace workspace, String file, Change change, boolean ignoresDamage) throws IOException {
    Store store = workspace.store();
    store.requireWritable();
    ServiceStore files = ServiceStore.of(store);
    String after;
    try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
      Replacement replacement = Replacement.begin(files.blobs(), file);
      try {
        String before = files.read(file);
        after = change.apply(before);
        if (after == null && before == null) {
          return;
        }
      } catch (DamagedException e) {
        if (!ignoresDamage) {
          throw e;
        }
        after = change.apply(null);
      }
      if (after == null && StoreFile.BACKUP_LIST.matches(file)) {
        after = EntryList.empty(); // earlier releases take a deleted list for lost
      }
      files.write(replacement, after);
    }
    if (after != null) { // a deletion may be meant to free space
      try {
        new SpareCopies(store).updateOnce();
      } catch (IOException e) {
        DebugLog.ignored("cannot add the spare copies of service files", e); // the change is done
      }
    }
  }
}
