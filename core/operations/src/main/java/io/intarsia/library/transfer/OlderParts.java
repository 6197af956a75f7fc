package io.intarsia.library.transfer;

import io.intarsia.bytes.work.Budget;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.compare.CompareVersions;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the changed files, directories and blocks of a version with their predecessors in an older
 * version. A deleted and a new file are paired if their paths differ only in digits, as with
 * libraries and kernels.
 */
final class OlderParts {
  /** Bounds memory use; further parts get no predecessor. */
  private static final int MAX_PARTS = Budget.scaled(1 << 18);

  private final boolean hasOlder;
  private final Map<Fingerprint, Part> older = new HashMap<>();
  private final NameSet wholeFiles = new NameSet();
  private final Map<String, Part> deleted = new HashMap<>();
  private final List<Added> unmatched = new ArrayList<>();

  /** A chunk or an object. */
  record Part(Fingerprint name, boolean isObject) {}

  private record Added(String path, Fingerprint part) {}

  private OlderParts(boolean hasOlder) {
    this.hasOlder = hasOlder;
  }

  /** Compares two versions by id; {@code before} is null if there is no older one. */
  static OlderParts of(ObjectSource objects, @Nullable Fingerprint before, Fingerprint now)
      throws IOException {
    OlderParts parts = new OlderParts(before != null);
    CompareVersions.compare(
        objects, before, now, pair -> parts.entries(pair.path(), pair.a(), pair.b()));
    for (Added file : parts.unmatched) {
      Part similar = parts.deleted.get(file.path);
      if (similar != null) {
        parts.put(file.part, similar);
      }
    }
    parts.deleted.clear();
    parts.unmatched.clear();
    if (before != null) {
      new OlderBlocks(objects, parts).compare(before, now);
    }
    return parts;
  }

  private void entries(byte[] path, @Nullable DirectoryEntry before, @Nullable DirectoryEntry now) {
    Part old = before == null ? null : part(before);
    Part part = now == null ? null : part(now);
    if (part != null && !part.isObject) {
      wholeFiles.add(part.name);
    }
    if (!hasOlder) {
      return;
    }
    if (part != null && old != null) {
      put(part.name, old);
    } else if (part != null && unmatched.size() < MAX_PARTS / 2) {
      unmatched.add(new Added(withoutDigits(path), part.name));
    } else if (old != null && deleted.size() < MAX_PARTS / 2) {
      deleted.put(withoutDigits(path), old);
    }
  }

  private static @Nullable Part part(DirectoryEntry entry) {
    if (entry.type() == FileType.DIRECTORY) {
      return new Part(entry.requireDirectory(), true);
    }
    Fingerprint name = entry.content().fingerprint();
    return name == null ? null : new Part(name, entry.content().kind() == ContentId.Kind.LIST);
  }

  private static String withoutDigits(byte[] path) {
    return new String(path, StandardCharsets.ISO_8859_1).replaceAll("[0-9]+", "0");
  }

  /** Records a part's predecessor; the first one recorded wins. */
  void put(Fingerprint part, Part before) {
    if (!part.equals(before.name) && older.size() < MAX_PARTS) {
      older.putIfAbsent(part, before);
    }
  }

  /** The predecessor of a chunk or object, possibly of the other kind; null if unknown. */
  @Nullable Part of(Fingerprint part) {
    return older.get(part);
  }

  /** Whether a chunk is the whole content of a file. */
  boolean isFile(Fingerprint chunk) {
    return wholeFiles.contains(chunk);
  }
}
