package io.intarsia.library.view;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;

/** How a file system compares names, such as whether it ignores case. */
enum NameRule {
  EXACT,
  /** Case-insensitive by code unit, which matches the Windows tables for nearly all letters. */
  WITHOUT_CASE;

  private static final Set<String> OF_WINDOWS = Set.of("ntfs", "exfat", "vfat");

  /** The rule of a file system type, as {@code blkid} names it. */
  static NameRule of(String type) {
    return OF_WINDOWS.contains(type) ? WITHOUT_CASE : EXACT;
  }

  boolean isSame(byte[] a, byte[] b) {
    return Arrays.equals(a, b)
        || (this == WITHOUT_CASE
            && new String(a, StandardCharsets.UTF_8)
                .equalsIgnoreCase(new String(b, StandardCharsets.UTF_8)));
  }
}
