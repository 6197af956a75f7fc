package io.intarsia.backup.restore.definition;

import java.nio.file.Path;

/** Where a restored disk is stored. */
public sealed interface DiskSource {

  /** A qcow2 file. */
  record File(Path path) implements DiskSource {}

  /** A live image, and the socket of its NBD server. */
  record Live(String name, Path socket) implements DiskSource {
    public String export() {
      return "live/" + name;
    }
  }
}
