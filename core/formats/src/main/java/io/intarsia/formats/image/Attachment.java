package io.intarsia.formats.image;

import java.util.Arrays;

/** A small file that accompanies an image, such as an OVF descriptor. */
public record Attachment(String name, byte[] bytes) {
  /** The limit for all but the unknown members of an archive, which are never parsed. */
  public static final int MAX_BYTES = 1 << 20;

  @Override
  public boolean equals(Object other) {
    return other instanceof Attachment that
        && name.equals(that.name)
        && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return 31 * name.hashCode() + Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return name + " (" + bytes.length + " bytes)";
  }
}
