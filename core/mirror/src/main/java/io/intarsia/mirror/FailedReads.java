package io.intarsia.mirror;

import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Distinguishes damaged files from a provider's refusal, a lost connection, a wrong crypt password
 * and a full local disk. rclone's status is the same for all, and its messages vary, so this reads
 * more instead. See docs/internals/formats/mirror.md.
 *
 * @param errors of the files that could not be read
 */
record FailedReads(Remote remote, Map<String, String> errors) {
  /** Few enough that all are tried even if all fail. */
  private static final int BATCH = RemoteSession.MAX_ERRORS / 2;

  /** More than one, because other files may be damaged too. */
  private static final int MAX_PROBES = 3;

  /** Enough to get from the data that a server had buffered to the bad sector itself. */
  private static final int MAX_RESUMPTIONS = 5;

  /** The files that damage has made unreadable. Throws if the cause may be another. */
  List<String> damaged() throws IOException {
    Map<String, String> checksums = readAgain("md5");
    return Layout.select(errors.keySet(), file -> "".equals(checksums.get(file)));
  }

  /** Like {@link #damaged}, but returns checksums, which are empty for the damaged files. */
  Map<String, String> readAgain(String hash) throws IOException {
    Map<String, String> checksums = new ConcurrentHashMap<>();
    List<String> files = List.copyOf(errors.keySet());
    for (int from = 0; from < files.size(); from += BATCH) {
      List<String> batch = files.subList(from, Math.min(files.size(), from + BATCH));
      // Before and after, so that an outage which begins or ends meanwhile is noticed.
      requireAvailable(batch);
      Map<String, String> again = remote.reader().hash(batch, hash, 1, Progress.none(), checksums);
      if (!again.isEmpty()) {
        requireAvailable(batch);
        again.keySet().forEach(file -> checksums.put(file, ""));
      }
    }
    for (String file : files) {
      if ("".equals(checksums.get(file)) && remote.disks().isEmpty() && canBeResumed(file)) {
        throw remote.reader().failure(errors);
      }
    }
    return checksums;
  }

  /** Damage stops a download at one place; a bad link lets each attempt get a little further. */
  private boolean canBeResumed(String file) throws IOException {
    Path copy = Files.createTempFile("intarsia-mirror-", null);
    try {
      for (int attempt = 0; attempt < MAX_RESUMPTIONS; attempt++) {
        long before = Files.size(copy);
        boolean isComplete = remote.reader().append(file, copy).isEmpty();
        if (Files.size(copy) == before) {
          return false;
        }
        if (isComplete) {
          break;
        }
      }
      return true;
    } finally {
      Files.delete(copy);
    }
  }

  /** Throws if anything but damage may keep the files from being read now. */
  void requireAvailable() throws IOException {
    requireAvailable(List.copyOf(errors.keySet()));
  }

  private void requireAvailable(List<String> batch) throws IOException {
    boolean isDelivered = remote.backend().isLayered() && readsAll(remote.undecrypted(), batch);
    boolean mayRefuse = !isDelivered && remote.disks().isEmpty();
    // An object store has no bad sectors.
    if ((mayRefuse && remote.backend().isBucket()) || !readsAnotherFile(mayRefuse)) {
      throw remote.reader().failure(errors);
    }
  }

  private static boolean readsAll(Remote from, List<String> files) throws IOException {
    Map<String, String> checksums = new ConcurrentHashMap<>();
    from.reader().hash(files, "md5", 1, Progress.none(), checksums);
    return checksums.size() == files.size();
  }

  /**
   * @param needsPack whether it must be a large one: a provider at its cap may serve small files
   */
  private boolean readsAnotherFile(boolean needsPack) throws IOException {
    Remote mirror = remote.root();
    Map<String, Long> sizes = mirror.list(MirrorState.DEPTH);
    boolean takesPack = needsPack && sizes.keySet().stream().anyMatch(Layout::isPack);
    errors.keySet().forEach(sizes::remove);
    Comparator<String> bySize = Comparator.comparing(file -> sizes.getOrDefault(file, 0L));
    List<String> probes =
        sizes.keySet().stream()
            .filter(takesPack ? Layout::isPack : Layout::isMirrored)
            .filter(file -> sizes.getOrDefault(file, 0L) != 0)
            .sorted(takesPack ? bySize.reversed() : bySize)
            .limit(MAX_PROBES)
            .toList();
    for (String probe : probes) {
      if (readsAll(mirror, List.of(probe))) {
        return true;
      }
    }
    return false;
  }
}
