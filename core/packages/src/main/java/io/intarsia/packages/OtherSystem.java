package io.intarsia.packages;

import org.jspecify.annotations.Nullable;

/**
 * An operating system in a version besides the one that boots.
 *
 * @param partition the partition, volume or file that holds its root
 */
public record OtherSystem(String partition, OperatingSystem system) {

  /** For people: {@code Debian 12 on d1/p1}; empty for null. */
  public static String label(@Nullable OtherSystem other) {
    return other == null ? "" : other.system.name() + " on " + other.partition;
  }
}
