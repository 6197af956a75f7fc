package io.intarsia.bytes.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces a file atomically, by renaming a complete temporary file. Syncs no directory. */
public final class AtomicFile {
  private static final String PREFIX = ".intarsia-";
  private static final String SUFFIX = ".tmp";

  private AtomicFile() {}

  @FunctionalInterface
  public interface Content {
    /** Completes the temporary file, including any owner, permissions and sync that it needs. */
    void writeTo(Path temporary) throws IOException;
  }

  /** After a failure, the target is unchanged and the temporary file is gone. */
  public static void replace(Path target, Path temporary, Content content) throws IOException {
    try {
      content.writeTo(temporary);
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | RuntimeException | Error e) {
      Files.deleteIfExists(temporary);
      throw e;
    }
  }

  /** The same with a file from {@link #createTemporary}. */
  public static void replace(Path target, Content content) throws IOException {
    replace(target, createTemporary(target), content);
  }

  /** Writes text for the {@link DirectoryOwner}. Uses {@code NAME.new}, so it requires a lock. */
  public static void write(Path target, String text, boolean syncs) throws IOException {
    StandardOpenOption mode = syncs ? StandardOpenOption.SYNC : StandardOpenOption.WRITE;
    Path next = target.resolveSibling(target.getFileName() + ".new");
    Files.deleteIfExists(next);
    replace(
        target,
        next,
        _ ->
            DirectoryOwner.give(
                Files.writeString(next, text, StandardOpenOption.CREATE_NEW, mode)));
  }

  /** Creates a sibling that only its owner can read, and that Spark and {@code *.csv} ignore. */
  public static Path createTemporary(Path target) throws IOException {
    return Files.createTempFile(target.toAbsolutePath().getParent(), PREFIX, SUFFIX);
  }

  /** Whether a name is one from {@link #createTemporary}. */
  public static boolean isUnfinished(String name) {
    return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
  }
}
