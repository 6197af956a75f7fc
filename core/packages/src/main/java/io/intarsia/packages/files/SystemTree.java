package io.intarsia.packages.files;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The files of a system, from its root on. */
@FunctionalInterface
public interface SystemTree {

  /** Resolves a path, following symbolic links inside the tree; null if nothing is there. */
  @Nullable SystemFile find(String path) throws IOException;

  /** The regular file at a path, or null. */
  default @Nullable SystemFile file(String path) throws IOException {
    SystemFile found = find(path);
    return found == null || found.kind() != SystemFile.Kind.FILE ? null : found;
  }

  /** The entries of a directory; empty if it does not exist. */
  default List<SystemFile> list(String path) throws IOException {
    SystemFile found = find(path);
    return found == null || found.kind() != SystemFile.Kind.DIRECTORY ? List.of() : found.list();
  }
}
