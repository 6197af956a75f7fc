package io.intarsia.packages;

import java.util.List;

/**
 * Where a Java library is in its file, and the clues to its Maven coordinates.
 *
 * @param entry the nested archive, with {@code !/} between levels; "" for the file itself
 * @param artifacts its possible artifact IDs, if it has no {@code pom.properties}
 * @param namespaces its Java packages, and the dotted names in its manifest
 * @param isConfirmed whether the content supports the first artifact ID
 */
public record ArchiveDetails(
    String entry, List<String> artifacts, List<String> namespaces, boolean isConfirmed) {
  public ArchiveDetails {
    artifacts = List.copyOf(artifacts);
    namespaces = List.copyOf(namespaces);
  }

  /** A place without any clues. */
  public static ArchiveDetails at(String entry) {
    return new ArchiveDetails(entry, List.of(), List.of(), false);
  }
}
