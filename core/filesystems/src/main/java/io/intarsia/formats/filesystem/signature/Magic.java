package io.intarsia.formats.filesystem.signature;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The alternative magic numbers of a type, in ISO 8859-1.
 *
 * @param offset in bytes; if negative, from the end of the last whole sector
 */
record Magic(String name, long offset, List<String> values) {
  private static final int SECTOR = 512;

  Magic(String name, long offset, String... values) {
    this(name, offset, List.of(values));
  }

  /** The name of the first match, or null. */
  static @Nullable String first(List<Magic> candidates, Pages pages) throws IOException {
    for (Magic each : candidates) {
      if (each.isOn(pages)) {
        return each.name;
      }
    }
    return null;
  }

  long position(Pages pages) {
    return offset >= 0 ? offset : (pages.size() & -SECTOR) + offset;
  }

  boolean isOn(Pages pages) throws IOException {
    for (String value : values) {
      if (pages.has(position(pages), value)) {
        return true;
      }
    }
    return false;
  }
}
