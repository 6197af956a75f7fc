package io.intarsia.formats.filesystem.reiserfs;

import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps inodes to the directories that hold their attributes. Linux names each {@code ID.GENERATION}
 * in hexadecimal. They are listed once, since a search for a name would need all three hashes.
 */
final class AttributeDirectories {
  static final long NONE = -1;

  /** At 16 bytes each 64 MiB, and twice that while they are sorted. */
  private static final int MAX_DIRECTORIES = 4 << 20;

  private static final Pattern NAME = Pattern.compile("([0-9A-F]{1,8})\\.([0-9A-F]{1,8})");

  private final Volume volume;
  private int count;

  /** Id and generation of each inode. */
  private long[] owners = new long[16];

  private long[] directories = new long[16];

  private AttributeDirectories(Volume volume) {
    this.volume = volume;
  }

  /** Lists the directories in {@code parent}, which may be {@link #NONE}. */
  static AttributeDirectories read(Tree tree, long parent) throws IOException {
    AttributeDirectories all = new AttributeDirectories(tree.volume());
    if (parent != NONE) {
      DirectoryReader.list(tree, parent, all::add);
    }
    all.sort();
    return all;
  }

  private void add(byte[] name, long directory) throws UnsupportedException {
    Matcher parts = NAME.matcher(new String(name, StandardCharsets.ISO_8859_1));
    if (!parts.matches()) {
      return;
    }
    if (count == MAX_DIRECTORIES) {
      throw new UnsupportedException(
          volume.disk().description(), "more than " + MAX_DIRECTORIES + " inodes with attributes");
    }
    if (count == owners.length) {
      owners = Arrays.copyOf(owners, 2 * count);
      directories = Arrays.copyOf(directories, 2 * count);
    }
    owners[count] = Long.parseLong(parts.group(1), 16) << 32 | Long.parseLong(parts.group(2), 16);
    directories[count++] = directory;
  }

  private void sort() {
    long[] sorted = Arrays.copyOf(owners, count);
    Arrays.sort(sorted);
    long[] moved = new long[count];
    for (int i = 0; i < count; i++) {
      moved[Arrays.binarySearch(sorted, owners[i])] = directories[i];
    }
    owners = sorted;
    directories = moved;
  }

  /** The directory with the attributes of an inode, or {@link #NONE}. */
  long of(StatData data) {
    long owner = data.inode().number() << 32 | Integer.toUnsignedLong(data.generation());
    int index = Arrays.binarySearch(owners, owner);
    return index < 0 ? NONE : directories[index];
  }
}
