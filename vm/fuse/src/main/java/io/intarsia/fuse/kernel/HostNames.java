package io.intarsia.fuse.kernel;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import org.jspecify.annotations.Nullable;

/** Numbers of this host's users and groups. The system looks them up, so that LDAP counts, too. */
public final class HostNames {
  /** Where {@code struct passwd} and {@code struct group} have the number. */
  private static final int NUMBER = 2 * Long.BYTES;

  private HostNames() {}

  /** The number of a user; null if there is none of that name. */
  public static @Nullable Long user(String name) {
    return number("getpwnam", name);
  }

  /** The number of a group; null if there is none of that name. */
  public static @Nullable Long group(String name) {
    return number("getgrnam", name);
  }

  /** One thread at a time: both functions answer in memory that the next call uses again. */
  private static synchronized @Nullable Long number(String function, String name) {
    try (Native system = new Native()) {
      long found = system.call(Native.function(function), system.text(name));
      return found <= 0
          ? null
          : Integer.toUnsignedLong(
              MemorySegment.ofAddress(found)
                  .reinterpret(NUMBER + Integer.BYTES)
                  .get(ValueLayout.JAVA_INT, NUMBER));
    }
  }
}
