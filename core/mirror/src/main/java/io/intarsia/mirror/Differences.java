package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the immutable small files that a mirror has with other content than the store, at a cost
 * that suits the back end.
 */
final class Differences {
  /** What an update may download from a server that lists no checksums. */
  private static final int MAX_DOWNLOADS = 1000;

  private static final long MAX_DOWNLOAD_BYTES = 64 << 20;

  /**
   * Of the files in a large checkpoint, so many of the newest are compared, and as many random
   * others.
   */
  private static final int RECORD_FILES = 200;

  private Differences() {}

  /** The files that change only by re-encryption, and keep their names when they do. */
  static boolean isResealed(String file) {
    return Layout.isRecord(file) || Layout.isRecordCopy(file) || Layout.isManifestCopy(file);
  }

  static Set<String> in(MirrorState mirror, Predicate<String> isInCheckpoint) throws IOException {
    Map<String, Long> sizes = mirror.snapshot().metadata();
    Set<String> different = new HashSet<>();
    Set<String> open = new HashSet<>();
    List<String> records = new ArrayList<>();
    for (String file : Layout.select(sizes.keySet(), mirror::has)) {
      if (isResealed(file) || Layout.isSegment(file)) {
        if (!mirror.hasSize(file, sizes.getOrDefault(file, 0L))
            || (mirror.isSampled(file) && !mirror.hasSame(file))) {
          different.add(file);
        } else if (!mirror.isSampled(file)) {
          (isInCheckpoint.test(file) ? records : open).add(file);
        }
      }
    }
    if (mirror.snapshot().hasLongHistory() && records.size() > 2 * RECORD_FILES) {
      Collections.shuffle(records.subList(0, records.size() - RECORD_FILES));
      List<String> chosen = records.subList(records.size() - 2 * RECORD_FILES, records.size());
      open.addAll(chosen);
      chosen.clear();
      different.addAll(among(mirror, open));
      if (different.stream().anyMatch(Layout::isRecordOrCopy)) {
        different.addAll(among(mirror, records)); // the same fault may have hit others
      }
    } else {
      open.addAll(records);
      different.addAll(among(mirror, open));
    }
    return different;
  }

  private static Set<String> among(MirrorState mirror, Collection<String> files)
      throws IOException {
    Map<String, Long> sizes = mirror.snapshot().metadata();
    Set<String> different = new HashSet<>();
    Set<String> open = new HashSet<>(files);
    Remote remote = mirror.remote();
    if (Remote.isLocal(remote.path())) {
      // A request to rclone costs far more than reading a small file.
      Path own = mirror.snapshot().directoryWith(open);
      open.removeIf(file -> areSame(own.resolve(file), Path.of(remote.at(file))));
    }
    String listedHash = remote.backend().listedHash();
    if (listedHash != null) {
      Comparison listed = compare(mirror, List.copyOf(open), listedHash);
      different.addAll(listed.different());
      listed.different().forEach(open::remove);
      listed.same().forEach(open::remove);
    }
    List<String> downloads = remote.disks().isEmpty() ? some(open, sizes) : List.copyOf(open);
    different.addAll(compare(mirror, downloads, null).different());
    return different;
  }

  /** False if in doubt. */
  private static boolean areSame(Path own, Path theirs) {
    try {
      return Files.mismatch(own, theirs) < 0;
    } catch (IOException e) {
      DebugLog.retry("cannot compare a mirrored file directly", e);
      return false;
    }
  }

  private static Comparison compare(
      MirrorState mirror, List<String> files, @Nullable String listedHash) throws IOException {
    return Comparison.of(mirror.remote(), mirror.snapshot(), files, listedHash, Progress.none());
  }

  private static List<String> some(Set<String> files, Map<String, Long> sizes) {
    List<String> shuffled = new ArrayList<>(files);
    Collections.shuffle(shuffled);
    List<String> chosen = new ArrayList<>();
    long bytes = 0;
    for (String file : shuffled) {
      long size = sizes.getOrDefault(file, 0L);
      if (chosen.size() < MAX_DOWNLOADS && bytes + size <= MAX_DOWNLOAD_BYTES) {
        chosen.add(file);
        bytes += size;
      }
    }
    return chosen;
  }
}
