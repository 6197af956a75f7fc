package io.intarsia.packages.advisory;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A vulnerability in a version of a package.
 *
 * @param id such as {@code CVE-2023-0464}
 * @param aliases other ids of the same vulnerability
 * @param severity as the publisher rates it, or null
 * @param summary a short description, or null
 * @param fixed the oldest later version with a fix; null if there is none
 */
public record Advisory(
    String id,
    List<String> aliases,
    @Nullable String severity,
    @Nullable String summary,
    @Nullable String fixed) {
  public Advisory {
    aliases = List.copyOf(aliases);
  }

  Advisory withFixed(@Nullable String version) {
    return new Advisory(id, aliases, severity, summary, version);
  }
}
