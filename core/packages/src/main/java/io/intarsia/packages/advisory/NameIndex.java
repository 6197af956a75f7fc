package io.intarsia.packages.advisory;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells which documents concern the packages that were registered after the feeds were read. Feeds
 * are too large to keep in memory, so only hashes of the names in each document are kept.
 */
final class NameIndex {
  private Set<Integer> mentioned = new HashSet<>();
  private final Set<Integer> pending = new HashSet<>();

  /** The names in one document. */
  static final class Names {
    private final int[] hashes;

    private Names(Set<Integer> hashes) {
      this.hashes = hashes.stream().mapToInt(Integer::intValue).toArray();
    }
  }

  /** Notes a name in the current document. Any Maven name may identify a JAR without a group. */
  void mention(String family, String name) {
    mentioned.add(hash(family, family.equals("Maven") ? Affected.ANY : name));
  }

  Names endDocument() {
    Names names = new Names(mentioned);
    mentioned = new HashSet<>();
    return names;
  }

  /** Notes a package that has not been compared with the documents read so far. */
  void addPending(String family, String name) {
    pending.add(hash(family, name));
    pending.add(hash(family, Affected.ANY));
  }

  boolean isAnyPending(Names names) {
    return Arrays.stream(names.hashes).anyMatch(pending::contains);
  }

  /** Notes that all packages have been compared. */
  void reset() {
    mentioned.clear();
    pending.clear();
  }

  private static int hash(String family, String name) {
    return Findings.key(family, name).hashCode();
  }
}
