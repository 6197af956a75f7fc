package io.intarsia.formats.filesystem.ext4;

import java.io.IOException;
import java.util.List;

/** Translates options for the installed release of mke2fs. */
public final class Mke2fsOptions {
  private Mke2fsOptions() {}

  /** Release 1.47.2 has replaced {@code -r} with an extended option. */
  public static String adapt(String options) throws IOException {
    return !options.contains("-r 0") || ExtImage.run(1, List.of("mke2fs")).contains("[-r ")
        ? options
        : options.replace("-r 0", "-E revision=0");
  }
}
