package io.intarsia.formats.filesystem.ntfs;

import static io.intarsia.formats.filesystem.ntfs.NtfsLayout.*;

import io.intarsia.bytes.Zeros;
import io.intarsia.formats.filesystem.Absence;
import org.jspecify.annotations.Nullable;

/**
 * Detects files whose data was moved away (deduplication, cloud, archive): they have a reparse
 * point or attribute, and holes. A recalled file keeps the mark but has no holes.
 */
final class AbsentData {
  /** Cloud filters have sixteen tags that differ in these bits. */
  private static final int CLOUD_NUMBER = 0xF000;

  private AbsentData() {}

  /** Why a file is unreadable, or null, given its DOS attributes and reparse tag (0 if invalid). */
  static @Nullable Absence of(int flags, int tag, Stream data) {
    if (data.size() == 0) {
      return null;
    }
    if (data.encrypted() || (flags & FILE_ENCRYPTED) != 0) {
      return Absence.ENCRYPTED;
    }
    boolean marked = (flags & (FILE_REPARSE_POINT | FILE_OFFLINE | FILE_RECALL_ON_ACCESS)) != 0;
    return marked && !isFullyPresent(data) ? reason(flags, tag) : null;
  }

  private static boolean isFullyPresent(Stream data) {
    byte[] resident = data.resident();
    if (resident != null) {
      return !Zeros.isZero(resident, 0, resident.length);
    }
    if (data.unitClusters() > 0) {
      return data.runs().allocated() > 0;
    }
    return data.initialized() == data.size() && data.runs().allocated() == data.runs().end();
  }

  private static Absence reason(int flags, int tag) {
    return switch (tag & ~CLOUD_NUMBER) {
      case TAG_DEDUPLICATED, TAG_SINGLE_INSTANCE -> Absence.DEDUPLICATED;
      case TAG_CLOUD, TAG_ONEDRIVE, TAG_PLACEHOLDER, TAG_STORAGE_SYNC -> Absence.CLOUD;
      case TAG_HSM, TAG_HSM2 -> Absence.ARCHIVED;
      default -> (flags & FILE_OFFLINE) != 0 ? Absence.ARCHIVED : Absence.ELSEWHERE;
    };
  }
}
