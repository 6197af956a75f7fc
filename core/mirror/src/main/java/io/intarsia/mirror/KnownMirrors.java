package io.intarsia.mirror;

import io.intarsia.bytes.file.DirectoryOwner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * The destinations that have held a mirror of a store. Nothing else distinguishes a new destination
 * from the mount point of a missing disk.
 */
public record KnownMirrors(Path store) {
  /**
   * @param destination in rclone's syntax
   */
  public boolean contains(String destination) {
    return files(destination).stream().anyMatch(Files::exists);
  }

  /** Makes gc limit its rewriting. In a restored store, gc may run before the first update. */
  void markMirrored() throws IOException {
    DirectoryOwner.createDirectories(store.resolve("mirrors"));
  }

  void add(String destination) throws IOException {
    for (Path file : files(destination)) {
      if (!Files.exists(file)) {
        markMirrored();
        DirectoryOwner.give(Files.createFile(file));
      }
    }
  }

  private List<Path> files(String destination) {
    return Remote.canonicalNames(destination).stream()
        .map(name -> UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)))
        .map(id -> store.resolve("mirrors").resolve(id.toString()))
        .toList();
  }
}
