package io.intarsia.maintain.rebase.packages;

import org.jspecify.annotations.Nullable;

/**
 * Identifies an installed package. Name and version do not, because anyone can rebuild it.
 *
 * @param vendor empty if unknown
 * @param header the package's metadata, or its digest
 * @param checksums of its files; empty if the header includes them, or if they were deleted
 */
public record PackageBuild(String version, String vendor, String header, String checksums) {
  /** Whether both are the same build, or both are absent. */
  public static boolean areSame(@Nullable PackageBuild a, @Nullable PackageBuild b) {
    if (a == null || b == null) {
      return a == null && b == null;
    }
    return a.version.equals(b.version)
        && a.header.equals(b.header)
        && (a.checksums.isEmpty() || b.checksums.isEmpty() || a.checksums.equals(b.checksums));
  }

  static @Nullable String versionOf(@Nullable PackageBuild build) {
    return build == null ? null : build.version;
  }
}
