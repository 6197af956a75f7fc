package io.intarsia.backup.restore;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which backup to restore, and how.
 *
 * @param backup the name or UUID of a VM or the name of an image, optionally with {@code @VERSION}
 * @param name the new VM's name; null for the stored one, or a free one beside the original
 * @param definition libvirt XML to use instead of the stored definition, or null
 * @param networks new networks or bridges by the names of those that they replace
 * @param moveTo the directory to move live images to once the VM runs, or null
 * @param trusted whether the VM may use all host resources that its definition names
 * @param isOriginalGone whether the user knows that the VM runs on no other host
 * @param decrypted whether disks that QEMU had encrypted are restored in plain text
 */
public record RestoreRequest(
    String backup,
    @Nullable String name,
    @Nullable String definition,
    Map<String, String> networks,
    Disks disks,
    @Nullable Path moveTo,
    boolean start,
    boolean trusted,
    boolean isOriginalGone,
    boolean decrypted) {

  /** This request with {@code --copy} in place of {@code --move-to}. */
  RestoreRequest copyingTo(Path directory) {
    Disks copies = new Copies(directory);
    return new RestoreRequest(
        backup,
        name,
        definition,
        networks,
        copies,
        null,
        start,
        trusted,
        isOriginalGone,
        decrypted);
  }

  public sealed interface Disks {}

  /** Files in a directory, which is created if necessary. */
  public record Copies(Path directory) implements Disks {}

  /**
   * Live images, served by another process of this program.
   *
   * @param words the program and the options that open the store, without a command
   * @param variables the environment variables that it needs, which may be secret
   */
  public record Program(List<String> words, Map<String, String> variables) implements Disks {}
}
