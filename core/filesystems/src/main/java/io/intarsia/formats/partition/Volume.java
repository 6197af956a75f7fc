package io.intarsia.formats.partition;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A volume of a {@link VolumeManager}.
 *
 * @param name as in paths, such as {@code group/volume}
 * @param kind its layout, such as {@code raid1}. Only a {@code linear} volume may be written in
 *     place
 * @param length in bytes
 * @param map where its bytes lie, in one copy if it is mirrored; null when they cannot be read
 * @param problem why they cannot; null when they can
 * @param members the names of the underlying members
 * @param sharing why its bytes are not its own to drop; null if they are
 */
public record Volume(
    String name,
    String uuid,
    String kind,
    long length,
    @Nullable VolumeMap map,
    @Nullable String problem,
    Set<String> members,
    @Nullable String sharing) {
  /** The {@link #sharing} of a mirror, whose copies must stay equal. */
  public static final String MIRRORED = "the volume is mirrored";

  /** The message of a reader's exception, without the location that it starts with. */
  public static String reason(Exception e) {
    String message = String.valueOf(e.getMessage());
    int location = message.indexOf(": ");
    return location < 0 ? message : message.substring(location + 2);
  }
}
