package io.intarsia.fuse.kernel;

import io.intarsia.bytes.linux.LibC;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import org.jspecify.annotations.Nullable;

/** Resolves user and group names (null if unknown) through the C library, so LDAP works. */
public final class HostNames {
  /** The offset of the ID in {@code struct passwd} and {@code struct group}. */
  private static final int ID_OFFSET = 2 * Long.BYTES;

  private HostNames() {}

  public static @Nullable Long user(String name) {
    return number(LibC.GETPWNAM, name);
  }

  public static @Nullable Long group(String name) {
    return number(LibC.GETGRNAM, name);
  }

  /** Synchronized, because both functions return a static buffer. */
  private static synchronized @Nullable Long number(LibC function, String name) {
    try (Native system = new Native()) {
      long found = system.call(function, system.text(name));
      return found <= 0
          ? null
          : Integer.toUnsignedLong(
              MemorySegment.ofAddress(found)
                  .reinterpret(ID_OFFSET + Integer.BYTES)
                  .get(ValueLayout.JAVA_INT, ID_OFFSET));
    }
  }
}
