package io.intarsia.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.regex.Pattern;

/** The number by which other hosts know this one, also after a restart. */
final class HostId {
  private static final String FILE = "node";
  private static final Pattern HEXADECIMAL = Pattern.compile("[0-9a-f]{1,16}");

  private HostId() {}

  /** Reads it from a file in the host's directory, or makes it. */
  static long of(Path directory) throws IOException {
    String made = Long.toHexString(new SecureRandom().nextLong());
    String kept = HostValue.of(directory.resolve(FILE), HEXADECIMAL.asMatchPredicate(), made);
    return Long.parseUnsignedLong(kept, 16);
  }
}
