package io.intarsia.formats.partition;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A volume of a {@link VolumeManager}.
 *
 * @param name as in paths, such as {@code group/volume}
 * @param layers its own layer, followed by those of the volumes below it
 * @param length in bytes
 * @param map where its bytes lie, in one copy if it is mirrored; null when they cannot be read
 * @param problem why they cannot; null when they can
 * @param members the names of the underlying members
 * @param sharingReason why its bytes are not its own to drop; null if they are
 */
public record Volume(
    String name,
    String uuid,
    List<Layer> layers,
    long length,
    @Nullable VolumeMap map,
    @Nullable String problem,
    Set<String> members,
    @Nullable String sharingReason) {
  /** The {@link #sharingReason} of a mirror, whose copies must stay equal. */
  public static final String MIRRORED = "the volume is mirrored";

  /** How a layer maps its bytes. Only a {@code LINEAR} volume may be written in place. */
  public enum Mapping {
    LINEAR,
    /** At least one segment is striped, and any others are linear. */
    STRIPED,
    THIN,
    OTHER
  }

  /** One level of a stack of volumes. The label, such as {@code raid1}, is the manager's term. */
  public record Layer(Mapping mapping, String label) {}

  /** The layers as manifests and messages show them, such as {@code linear on raid1}. */
  public String kind() {
    return String.join(" on ", layers.stream().map(Layer::label).toList());
  }

  public List<Mapping> mappings() {
    return layers.stream().map(Layer::mapping).toList();
  }

  /** The message of a reader's exception, without the location that it starts with. */
  public static String reason(Exception e) {
    String message = String.valueOf(e.getMessage());
    int location = message.indexOf(": ");
    return location < 0 ? message : message.substring(location + 2);
  }
}
