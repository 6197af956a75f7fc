package io.intarsia.library.view;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;

/** Which names a file system takes for the same. */
enum NameRule {
  EXACT,
  /** Without case, unit by unit, as the tables of Windows have it for nearly all letters. */
  WITHOUT_CASE;

  private static final Set<String> OF_WINDOWS = Set.of("ntfs", "exfat", "vfat");

  /**
   * The rule of a file system.
   *
   * @param type as {@code blkid} names it
   */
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
