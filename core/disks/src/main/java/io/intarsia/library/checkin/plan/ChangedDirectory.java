package io.intarsia.library.checkin.plan;

import java.util.BitSet;

/**
 * A stored directory with changes in or below it. All entries that were not removed are reused.
 *
 * @param touched the parts that gain or lose an entry
 */
public record ChangedDirectory(DirectoryParts parts, BitSet touched, NameChanges names) {
  public boolean keeps(byte[] name) {
    return !names.removed().containsKey(name);
  }
}
