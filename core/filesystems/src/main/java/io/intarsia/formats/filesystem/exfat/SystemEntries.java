package io.intarsia.formats.filesystem.exfat;

import static io.intarsia.formats.filesystem.exfat.ExfatLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The label, the active allocation bitmap, the up-case table, and why free space is unknown. */
record SystemEntries(
    @Nullable String label,
    @Nullable Allocation bitmap,
    @Nullable Allocation upcase,
    @Nullable String damage) {
  /** 65536 characters, not compressed. */
  private static final int MAX_UPCASE_BYTES = 1 << 17;

  /** Records damage instead of throwing, since files are readable without these entries. */
  static SystemEntries read(Volume volume, List<String> notes) throws IOException {
    String label = null;
    Allocation bitmap = null;
    String damage = null;
    Allocation upcase = null;
    BootRegion boot = volume.boot();
    try {
      Entries entries = new Entries(volume, boot.rootCluster(), false, 0, MAX_DIRECTORY_BYTES);
      while (entries.next()) {
        switch (entries.type()) {
          case TYPE_LABEL -> label = Directory.label(entries.entry());
          case TYPE_BITMAP -> {
            int which = boot.fats() == 2 && boot.has(FLAG_SECOND_FAT) ? 1 : 0;
            boolean active = (entries.entry()[BITMAP_FLAGS] & 1) == which;
            bitmap = active ? Allocation.ofSystemEntry(entries.entry(), 0) : bitmap;
          }
          case TYPE_UPCASE -> {
            verifyUpcase(volume, entries.entry());
            upcase = Allocation.ofSystemEntry(entries.entry(), 0);
          }
          default -> {}
        }
      }
    } catch (MalformedException e) {
      damage = e.getMessage();
    }
    if (damage == null && upcase == null) {
      damage = "there is no up-case table";
    }
    if (damage != null) {
      notes.add("The root directory is damaged: " + damage + ".");
    }
    return new SystemEntries(label, bitmap, upcase, damage);
  }

  private static void verifyUpcase(Volume volume, byte[] entry) throws IOException {
    Allocation allocation = Allocation.ofSystemEntry(entry, 0);
    if (allocation.length() <= 0 || allocation.length() > MAX_UPCASE_BYTES) {
      throw volume.malformed("bad up-case table length");
    }
    int[] sum = {0};
    allocation.visit(
        volume,
        allocation.length(),
        piece -> {
          byte[] bytes = new byte[(int) piece.length()];
          volume.read(piece.diskOffset(), bytes, bytes.length);
          for (byte b : bytes) {
            sum[0] = Checksums.add(sum[0], b);
          }
        });
    if (sum[0] != LittleEndian.i32(entry, UPCASE_CHECKSUM)) {
      throw volume.malformed("bad up-case table checksum");
    }
  }
}
