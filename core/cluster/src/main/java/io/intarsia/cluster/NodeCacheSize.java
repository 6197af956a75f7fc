package io.intarsia.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The size of the cache with which this host's node was started last. Commands share that cache,
 * and would otherwise shrink it to the size in the cluster's file.
 */
public final class NodeCacheSize {
  private static final String FILE = "cache-size";

  private NodeCacheSize() {}

  /**
   * Notes the size of a node that starts.
   *
   * @param bytes null if it is that of the cluster's file
   */
  public static void note(ClusterSettings settings, @Nullable Long bytes) {
    Path file = settings.directory().resolve(FILE);
    try {
      if (bytes == null) {
        Files.deleteIfExists(file);
      } else {
        Files.writeString(file, bytes + "\n");
      }
    } catch (IOException e) {
      return; // a node starts on a full disk, too
    }
  }

  /** The same settings with the node's size, if one is noted. */
  public static ClusterSettings follow(ClusterSettings settings) {
    try {
      String noted = Files.readString(settings.directory().resolve(FILE)).strip();
      return settings.withCacheBytes(Long.parseLong(noted));
    } catch (IOException | IllegalArgumentException e) {
      return settings;
    }
  }
}
