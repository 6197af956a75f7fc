package io.intarsia.formats.filesystem.ext4;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Counts each structure with a wrong checksum once, so the count depends only on the disk. */
final class WrongChecksums {
  /** The count of each kind saturates here. */
  private static final int MAX_COUNTED = 1 << 16;

  enum Kind {
    SUPERBLOCK("superblock", "superblocks"),
    GROUP("group descriptor", "group descriptors"),
    INODE("inode", "inodes"),
    EXTENTS("extent block", "extent blocks"),
    DIRECTORY("directory block", "directory blocks"),
    ATTRIBUTES("attribute block", "attribute blocks");

    private final String one;
    private final String many;

    Kind(String one, String many) {
      this.one = one;
      this.many = many;
    }
  }

  private final Map<Kind, Set<Long>> found = new EnumMap<>(Kind.class);

  /** Counts the structure of that number, unless it was counted before. */
  synchronized void add(Kind kind, long number) {
    Set<Long> numbers = found.computeIfAbsent(kind, _ -> new HashSet<>());
    if (numbers.size() < MAX_COUNTED) {
      numbers.add(number);
    }
  }

  /** A warning for the user, or null if nothing is wrong. */
  synchronized @Nullable String note() {
    if (found.isEmpty()) {
      return null;
    }
    List<String> counts = new ArrayList<>();
    found.forEach((kind, numbers) -> {
      int count = numbers.size();
      String more = count == MAX_COUNTED ? " or more" : "";
      counts.add(count + more + " " + (count == 1 ? kind.one : kind.many));
    });
    return "Read in spite of wrong checksums: " + String.join(", ", counts) + ".";
  }
}
