package io.intarsia.backup.restore;

import io.intarsia.backup.restore.definition.Definition;
import io.intarsia.backup.restore.definition.DiskSource;
import io.intarsia.backup.restore.definition.Identity;
import io.intarsia.library.reference.ImageReference;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A restored VM.
 *
 * @param version the backup, with its version number
 * @param disks by target, in the order of the version
 * @param server serves the live images; null for copies
 * @param images libvirt's default directory for disks
 * @param startError why the VM did not start; null if it did, or was not meant to
 */
public record Restored(
    ImageReference version,
    Identity identity,
    Definition definition,
    Map<String, DiskSource> disks,
    @Nullable Server server,
    Path images,
    boolean autostart,
    boolean started,
    @Nullable String startError) {

  /// What serves the live images.
  ///
  /// @param name the systemd unit, or `process 4711`
  /// @param stop shell command that stops it
  /// @param start shell command that starts it after a reboot; null if systemd does that
  public record Server(String name, Path socket, String stop, @Nullable String start) {}
}
