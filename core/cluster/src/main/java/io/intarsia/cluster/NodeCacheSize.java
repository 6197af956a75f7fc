package io.intarsia.cluster;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The cache size that this host's node last started with. Commands share the cache, and would
 * otherwise shrink it to the size in the cluster file.
 */
public final class NodeCacheSize {
  private static final String FILE = "cache-size";

  private NodeCacheSize() {}

  /** Records the size in bytes; null means the size in the cluster file. */
  public static void note(ClusterSettings settings, @Nullable Long bytes) {
    Path file = settings.directory().resolve(FILE);
    try {
      if (bytes == null) {
        Files.deleteIfExists(file);
      } else {
        Files.writeString(file, bytes + "\n");
      }
    } catch (IOException e) {
      // A node starts on a full disk, too.
      DebugLog.ignored("cannot record the cache size", e);
    }
  }

  /** Applies the node's recorded cache size, if any, to the settings. */
  public static ClusterSettings follow(ClusterSettings settings) {
    try {
      String recorded = Files.readString(settings.directory().resolve(FILE)).strip();
      return settings.withCacheBytes(Long.parseLong(recorded));
    } catch (NoSuchFileException e) {
      return settings;
    } catch (IOException | IllegalArgumentException e) {
      DebugLog.ignored("cannot read the node's cache size", e);
      return settings;
    }
  }
}
