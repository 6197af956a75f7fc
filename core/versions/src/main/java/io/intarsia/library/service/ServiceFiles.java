package io.intarsia.library.service;

import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.Store;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.CopiedValue;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.TwinCrc;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Small text files that a service keeps in the store, such as its accounts. Each is replaced
 * atomically and durably, and is encrypted if the store is. Safe for concurrent threads and
 * processes. Specified in docs/internals/formats/service.md.
 */
public final class ServiceFiles {
  /** The longest text, in bytes. */
  public static final int MAX_BYTES = 16 << 20;

  /** The files that have a spare copy: they control access, or only a person can recreate them. */
  static final List<String> ESSENTIAL =
      List.of("accounts", "tokens", "publications", "publishing-disabled", "notify");

  static final String COPIES = "copies/";

  /** Matches the lists that are emptied, because a mirror would take a deleted one for lost. */
  private static final String PERMANENT_LISTS = "backups/..";

  /** Matches the names of the files that no command deletes. */
  static final String PERMANENT = "(" + COPIES + ")?(accounts|tokens)|" + PERMANENT_LISTS;

  private static final String FOLDER = "service/";
  private static final String SUFFIX = ".json";
  private static final int CHECKSUM_LENGTH = 17;

  private final Workspaces workspaces;

  /**
   * @param workspaces of an administrator
   */
  public ServiceFiles(Workspaces workspaces) {
    this.workspaces = workspaces;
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
   * @throws DamagedException if its checksum does not match
   */
  public @Nullable String read(String name) throws IOException {
    return workspaces.call(workspace -> Optional.ofNullable(read(workspace, name))).orElse(null);
  }

  /** Reads a text within a running call. */
  public static @Nullable String read(Workspace workspace, String name) throws IOException {
    return read(workspace.store(), name);
  }

  /** A number that almost certainly changes when the text does; 0 if the file does not exist. */
  public long stamp(String name) throws IOException {
    return workspaces.call(workspace -> {
      Store store = workspace.store();
      long stamp = Blobs.stampIfPresent(store.parts().blobs(), key(name));
      return stamp == BlobStore.ABSENT && hasCopy(store, name)
          ? Blobs.stampIfPresent(store.parts().blobs(), key(COPIES + name))
          : stamp;
    });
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
    return workspace.store().parts().blobs().list(FOLDER + folder).stream()
        .map(ServiceFiles::nameOf)
        .toList();
  }

  /** The name of the text in a file, whose path is relative to the store. */
  public static String nameOf(String file) {
    return file.substring(FOLDER.length(), file.length() - SUFFIX.length());
  }

  /** Throws if this file is missing or damaged, whatever the state of its copy. */
  static void check(BlobStore blobs, String file) throws IOException {
    decode(file, Blobs.readAll(blobs, file, MAX_BYTES + CHECKSUM_LENGTH));
  }

  /** Replaces a text, or deletes it, while no other process does. */
  public void change(String name, Change change) throws IOException {
    workspaces.run(workspace -> change(workspace, name, change));
  }

  /** Changes a text within a running call. */
  public static void change(Workspace workspace, String name, Change change) throws IOException {
    change(workspace, name, change, false);
  }

  /** Replaces a non-essential text, treating a damaged one as missing. */
  public void changeOrBeginAnew(String name, Change change) throws IOException {
    workspaces.run(workspace -> changeOrBeginAnew(workspace, name, change));
  }

  /** The variant for use within a running call. */
  public static void changeOrBeginAnew(Workspace workspace, String name, Change change)
      throws IOException {
    change(workspace, name, change, true);
  }

  private static void change(Workspace workspace, String name, Change change, boolean ignoresDamage)
      throws IOException {
    Store store = workspace.store();
    store.requireWritable();
    BlobStore blobs = store.parts().blobs();
    try (var _ = store.parts().coordination().lock(Coordination.Lock.COMMIT)) {
      Replacement replacement = Replacement.begin(blobs, key(name));
      String after;
      try {
        String before = read(store, name);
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
      if (after == null && name.matches(PERMANENT_LISTS)) {
        after = EntryList.empty();
      }
      byte[] bytes = after == null ? null : encode(name, after);
      if (hasCopy(store, name)) {
        withCopy(store, name).replace(replacement, bytes);
      } else {
        replacement.with(bytes);
      }
    }
  }

  private static boolean hasCopy(Store store, String name) {
    return ESSENTIAL.contains(name) && store.location().keepsCopies();
  }

  /** One of the {@link #ESSENTIAL} files, and its copy. */
  static CopiedValue withCopy(Store store, String name) {
    return new CopiedValue(
        store.parts().blobs(),
        key(name),
        key(COPIES + name),
        MAX_BYTES + CHECKSUM_LENGTH,
        ServiceFiles::decode);
  }

  private static String key(String name) {
    if (!name.matches("[a-zA-Z0-9-]+(/[a-zA-Z0-9-]+)?")) {
      throw new IllegalArgumentException("invalid file name '" + name + "'");
    }
    return FOLDER + name + SUFFIX;
  }

  private static byte[] encode(String name, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > MAX_BYTES) {
      throw new IllegalStateException(name + " would have " + bytes.length + " bytes");
    }
    byte[] all = Arrays.copyOf(bytes, bytes.length + CHECKSUM_LENGTH);
    byte[] checksum = ("\n" + checksum(bytes, bytes.length)).getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(checksum, 0, all, bytes.length, CHECKSUM_LENGTH);
    return all;
  }

  private static @Nullable String read(Store store, String name) throws IOException {
    try {
      byte[] all =
          hasCopy(store, name)
              ? withCopy(store, name).read()
              : Blobs.readAll(store.parts().blobs(), key(name), MAX_BYTES + CHECKSUM_LENGTH);
      return all == null ? null : decode(key(name), all);
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  private static String decode(String key, byte[] all) throws DamagedException {
    int length = all.length - CHECKSUM_LENGTH;
    if (length < 0
        || !new String(all, length, CHECKSUM_LENGTH, StandardCharsets.ISO_8859_1)
            .equals("\n" + checksum(all, length))) {
      throw new DamagedException(key, "checksum mismatch");
    }
    return new String(all, 0, length, StandardCharsets.UTF_8);
  }

  private static String checksum(byte[] bytes, int length) {
    return HexFormat.of().toHexDigits(TwinCrc.of(bytes, 0, length));
  }
}
