package io.intarsia.formats.filesystem.fat;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Follows cluster chains, falling back to the second FAT for invalid links. */
final class Links {
  private final String where;
  private final BootSector boot;
  private final FatTable table;
  private final @Nullable FatTable copy;
  private final boolean usesCopy;

  Links(ByteSource source, BootSector boot) throws IOException {
    this.where = source.description();
    this.boot = boot;
    FatTable first = new FatTable(source, boot, boot.activeFat());
    FatTable second = boot.mirrored() && boot.fats() > 1 ? new FatTable(source, boot, 1) : null;
    this.usesCopy = second != null && !hasValidMediaEntry(first) && hasValidMediaEntry(second);
    this.table = second != null && usesCopy ? second : first;
    this.copy = usesCopy ? null : second;
  }

  /** Whether the second FAT is used because only it has a valid media entry. */
  boolean usesCopy() {
    return usesCopy;
  }

  private boolean hasValidMediaEntry(FatTable fat) throws IOException {
    return fat.value(0) == mediaEntry(boot);
  }

  /** The expected entry 0: the media byte, with all higher bits set. */
  static int mediaEntry(BootSector boot) {
    return (lastValue(boot.width()) & ~0xFF) | boot.media();
  }

  /** The largest entry value. */
  static int lastValue(int width) {
    return width == 32 ? 0x0FFFFFFF : (1 << width) - 1;
  }

  /** Whether an entry's value ends a chain. */
  static boolean isEnd(int value, int width) {
    return value >= lastValue(width) - 7;
  }

  /** The next cluster, or {@code END}; malformed if no copy of the FAT has a valid link. */
  int after(int cluster) throws IOException {
    int value = table.value(cluster);
    if (boot.isCluster(value)) {
      return value;
    }
    if (isEnd(value, boot.width())) {
      return ClusterVolume.END;
    }
    int other = copy == null ? 0 : copy.value(cluster);
    if (boot.isCluster(other)) {
      return other;
    }
    if (isEnd(other, boot.width())) {
      return ClusterVolume.END;
    }
    throw new MalformedException(
        where, "FAT entry of cluster " + cluster + " has invalid value " + value);
  }
}
