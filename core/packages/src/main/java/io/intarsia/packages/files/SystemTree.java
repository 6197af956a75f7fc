package io.intarsia.packages.files;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The files of a system, from its root on. */
@FunctionalInterface
public interface SystemTree {

  /**
   * What a path leads to; symbolic links are followed inside the tree.
   *
   * @return null when nothing is there
   */
  @Nullable SystemFile find(String path) throws IOException;

  /** The regular file at a path, or null. */
  default @Nullable SystemFile file(String path) throws IOException {
    SystemFile found = find(path);
    return found == null || found.kind() != SystemFile.Kind.FILE ? null : found;
  }

  /** What is in a directory; nothing where there is none. */
  default List<SystemFile> list(String path) throws IOException {
    SystemFile found = find(path);
    return found == null || found.kind() != SystemFile.Kind.DIRECTORY ? List.of() : found.list();
  }
}
