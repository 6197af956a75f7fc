package io.intarsia.backup.restore;

import io.intarsia.backup.restore.definition.Definition;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.backup.restore.definition.Identity;
import io.intarsia.library.reference.ImageReference;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A VM that was defined again.
 *
 * @param version with its number
 * @param disks by their targets, in the order of the version
 * @param server of the live images; null for copies
 * @param images the directory in which libvirt's disks usually lie
 */
public record Restored(
    ImageReference version,
    Identity identity,
    Definition definition,
    Map<String, DiskSource> disks,
    @Nullable Server server,
    Path images) {

  /**
   * What serves the live images.
   *
   * @param name {@code process 4711}, or systemd's unit
   * @param stop the shell command that ends it
   * @param start the one that starts it after a restart of the host; null where systemd does that
   */
  public record Server(String name, Path socket, String stop, @Nullable String start) {}
}
