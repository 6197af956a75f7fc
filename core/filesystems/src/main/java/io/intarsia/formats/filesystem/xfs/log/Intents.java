package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Operations that span several transactions: the first logs an intent, and the last marks it done.
 * Intents that concern only free space do not affect reading files.
 */
final class Intents {
  private static final int MAX_OPEN = 1 << 16;

  private final String where;
  private final Set<Long> open = new HashSet<>();

  Intents(String where) {
    this.where = where;
  }

  /** Handles an item that is not replayed. */
  void add(LogItem item) throws IOException {
    int type = item.type();
    switch (type) {
      case LI_BUI, LI_ATTRI, LI_XMI -> open.add(number(item));
      case LI_BUD, LI_ATTRD, LI_XMD -> open.remove(number(item));
      case LI_EFI, LI_EFD, LI_RUI, LI_RUD, LI_CUI, LI_CUD, LI_DQUOT, LI_QUOTAOFF -> {}
      default -> {
        if (type < LI_EFI_RT || type > LI_CUD_RT) {
          throw new UnsupportedException(
              where, "unsupported item type 0x" + Integer.toHexString(type) + " in the log");
        }
      }
    }
    if (open.size() > MAX_OPEN) {
      throw new UnsupportedException(where, "more than " + MAX_OPEN + " intents in the log");
    }
  }

  private long number(LogItem item) throws IOException {
    return LittleEndian.i64(item.format(INTENT_ID + Long.BYTES), INTENT_ID);
  }

  /** The number of unfinished intents. */
  int unfinished() {
    return open.size();
  }
}
