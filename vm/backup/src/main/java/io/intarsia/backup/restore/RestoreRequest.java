package io.intarsia.backup.restore;

import io.intarsia.library.reference.ImageReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which backup to restore, and how.
 *
 * @param name of the VM; null for the stored one, or a free one beside the original
 * @param trusted whether the user vouches for all that the definition asks of the host
 */
public record RestoreRequest(
    ImageReference version, @Nullable String name, Disks disks, boolean start, boolean trusted) {

  /** What the VM runs from. */
  public sealed interface Disks {}

  /** Files in a directory, which is made if it is missing. */
  public record Copies(Path directory) implements Disks {}

  /**
   * Live images, which another process of this program serves.
   *
   * @param words the program with the options that open the store, before the name of a command
   * @param variables those of the environment that it needs; they may be secret
   */
  public record Program(List<String> words, Map<String, String> variables) implements Disks {}
}
