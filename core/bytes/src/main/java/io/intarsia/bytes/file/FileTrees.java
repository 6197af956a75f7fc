package io.intarsia.bytes.file;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/** Deletes directory trees on the host. */
public final class FileTrees {
  private FileTrees() {}

  /** Deletes a file or tree, if any. Follows no links, and tolerates a concurrent deletion. */
  public static void delete(Path root) throws IOException {
    Files.walkFileTree(root, new Deletion());
  }

  /**
   * The same for a tree whose files may be open. NFS keeps those under other names until they are
   * closed, so part of the tree may remain for the caller to delete later.
   */
  public static void deleteUnlessOpen(Path root) throws IOException {
    try {
      delete(root);
    } catch (DirectoryNotEmptyException e) {
      DebugLog.ignored("cannot delete a directory with open files", e);
    }
  }

  private static final class Deletion extends SimpleFileVisitor<Path> {
    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      Files.deleteIfExists(file);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
      if (e instanceof NoSuchFileException) {
        return FileVisitResult.CONTINUE;
      }
      throw e;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException e)
        throws IOException {
      Files.deleteIfExists(folder);
      return FileVisitResult.CONTINUE;
    }
  }
}
