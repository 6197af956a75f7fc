package io.intarsia.formats.filesystem;

import java.util.Arrays;
import java.util.Comparator;

/** An attribute's full name, as {@code getfattr} shows it, and its value. Must not be modified. */
public record Xattr(byte[] name, byte[] value) {
  /** Orders by name, comparing unsigned bytes. */
  public static final Comparator<Xattr> BY_NAME =
      (a, b) -> Arrays.compareUnsigned(a.name(), b.name());
}
