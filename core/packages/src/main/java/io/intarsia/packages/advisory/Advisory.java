package io.intarsia.packages.advisory;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with a version of a package.
 *
 * @param id such as {@code CVE-2023-0464}
 * @param aliases other names of the same
 * @param severity in the publisher's words, or null
 * @param summary for people, or null
 * @param fixed oldest later version without it, in the order of the package's manager; null if
 *     there is none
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
