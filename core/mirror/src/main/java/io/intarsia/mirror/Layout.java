package io.intarsia.mirror;

import io.intarsia.store.FileTrait;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.Store;
import io.intarsia.store.StoreFile;
import io.intarsia.store.heal.StoreParity;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The files of a mirror, by their paths relative to its root. {@link StoreFile} defines them. */
final class Layout {
  static final List<String> HEADERS = StoreFile.HEADER.names();
  static final List<String> KEYS = StoreFile.KEYS.names();
  static final List<String> DATA_FOLDERS =
      List.of(StoreFile.PACK.folder(), StoreFile.PARITY.folder());

  /** Only in a mirror: the number of its last record, once an upload has finished. */
  static final String LAST_RECORD = "last-record";

  /** Holds the claims of updates, and the files that they have not yet moved into place. */
  static final String INCOMING = "tmp/mirror";

  private Layout() {}

  static boolean isPack(String file) {
    return StoreFile.PACK.matches(file);
  }

  static boolean isParity(String file) {
    return StoreFile.PARITY.matches(file);
  }

  static String parityOf(String pack) {
    return StoreParity.parityOf(pack);
  }

  static boolean isSegment(String file) {
    return StoreFile.SEGMENT.matches(file);
  }

  static boolean isRecord(String file) {
    return StoreFile.RECORD.matches(file);
  }

  static boolean isRecordCopy(String file) {
    return StoreFile.RECORD_COPY.matches(file);
  }

  static boolean isRecordOrCopy(String file) {
    return isRecord(file) || isRecordCopy(file);
  }

  /** The settings or their copy. */
  static boolean isSettings(String file) {
    return StoreFile.SETTINGS.matches(file);
  }

  static boolean isService(String file) {
    return ServicePaths.matches(file);
  }

  static boolean isManifestCopy(String file) {
    return StoreFile.MANIFEST_COPY.matches(file);
  }

  /** Whether a file's content can change under the same name, other than by re-encryption. */
  static boolean isMutable(String file) {
    StoreFile kind = StoreFile.of(file);
    return kind != null && kind.isMutable();
  }

  static boolean isMirrored(String file) {
    StoreFile kind = StoreFile.of(file);
    return kind != null && kind.isMirrored();
  }

  /** Whether a file, or the one that it is a copy of, would reveal credentials to the provider. */
  static boolean isWithheld(String file, Store store) {
    StoreFile kind = isService(file) ? StoreFile.of(ServicePaths.originalOf(file)) : null;
    return kind != null && kind.is(FileTrait.SECRET) && !store.header().isEncrypted();
  }

  /** Caches and temporary files that a plain copy of a store has, and that would go stale. */
  static boolean isDerived(String file) {
    return Stream.of(
            StoreFile.VERIFICATION, StoreFile.SUSPECT_PACK, StoreFile.SEARCH, StoreFile.INVENTORY)
        .anyMatch(kind -> kind.matches(file));
  }

  /** The matching files, sorted. */
  static List<String> select(Collection<String> files, Predicate<String> test) {
    return files.stream().filter(test).sorted().toList();
  }
}
