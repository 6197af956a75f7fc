package io.intarsia.mirror;

import io.intarsia.store.record.RecordFile;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** The files of a mirror, by their paths relative to its root. A store uses the same paths. */
final class Layout {
  static final List<String> HEADERS = List.of("store", "store.copy");
  static final List<String> KEYS = List.of("keys", "keys.copy");
  static final String SETTINGS = "settings";
  static final String CONDEMNED = "condemned";

  /** Only in a mirror: the number of its last record, once an upload has finished. */
  static final String LAST_RECORD = "last-record";

  /** Where uploads go first on a remote that would expose partial files. */
  static final String INCOMING = "tmp/mirror";

  private static final String NAME = "[\\w-][\\w.-]*";

  private Layout() {}

  static boolean isPack(String file) {
    return file.matches("packs/[0-9a-f]{2}/[0-9a-f.]+\\.pack");
  }

  static boolean isParity(String file) {
    return file.matches("heal/[0-9a-f]{2}/[0-9a-f.]+\\.heal");
  }

  static String parityOf(String pack) {
    return pack.replaceFirst("^packs/(.*)\\.pack$", "heal/$1.heal");
  }

  static boolean isSegment(String file) {
    return file.matches("index/" + NAME + "\\.idx");
  }

  static boolean isRecord(String file) {
    return file.matches("records/\\d{16}\\.rec") && RecordFile.number(file) > 0;
  }

  static boolean isService(String file) {
    return file.matches("service/([a-zA-Z0-9-]+/)?[a-zA-Z0-9-]+\\.json");
  }

  static boolean isManifestCopy(String file) {
    return isService(file) && file.startsWith("service/manifests/");
  }

  /** Whether a file's content can change under the same name, other than by re-encryption. */
  static boolean isMutable(String file) {
    return KEYS.contains(file)
        || file.equals(SETTINGS)
        || file.equals(CONDEMNED)
        || (isService(file) && !isManifestCopy(file));
  }

  static boolean isMirrored(String file) {
    return isPack(file)
        || isParity(file)
        || isSegment(file)
        || isRecord(file)
        || isManifestCopy(file)
        || HEADERS.contains(file)
        || isMutable(file);
  }

  /** Caches and temporary files that a plain copy of a store has, and that would go stale. */
  static boolean isDerived(String file) {
    return file.matches("damage|verified|(search|suspects)(/" + NAME + ")+");
  }

  /** The matching files, sorted. */
  static List<String> select(Collection<String> files, Predicate<String> test) {
    return files.stream().filter(test).sorted().toList();
  }
}
