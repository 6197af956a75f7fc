package io.intarsia.mirror.read;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.mirror.read.MirrorSource.Listed;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint whose last record is the mirror's own.
 *
 * @param isCurrent whether the mirror has all its parts and no later record, so that the records
 *     need not be listed
 */
record FoundCheckpoint(Checkpoint head, boolean isCurrent) {
  /** The records are there to fall back on, so nobody waits long for a checkpoint. */
  private static final int ATTEMPTS = 3;

  /** Returns null if the mirror has no usable checkpoint. */
  static @Nullable FoundCheckpoint in(MirrorSource source, Map<String, Listed> files)
      throws StalledException {
    Listed listed = files.get(Checkpoint.HEAD);
    if (listed == null) {
      return null;
    }
    try {
      return check(
          source, files, download(source, Checkpoint.HEAD, listed.size(), Checkpoint::decode));
    } catch (StalledException e) {
      throw e;
    } catch (IOException e) {
      DebugLog.ignored("cannot use the mirror's checkpoint", e);
      return null;
    }
  }

  private static FoundCheckpoint check(
      MirrorSource source, Map<String, Listed> files, Checkpoint head) throws IOException {
    String last = RecordFile.key(head.last());
    long next = head.last() + 1L;
    Map<String, Long> found =
        source.lookUp(List.of(last, RecordFile.key(next), RecordFile.copyKey(next)));
    Long size = found.get(last);
    if (size == null
        || !download(source, last, size, Checkpoint::digest).equals(head.lastDigest())) {
      throw new DamagedException(Checkpoint.HEAD, "it does not match " + last);
    }
    boolean hasParts =
        head.parts().stream().allMatch(part -> size(files, part.file()) >= part.bytes());
    // 'last-record' reveals later records even if the next one is lost.
    return new FoundCheckpoint(
        head,
        hasParts && found.size() == 1 && lastRecord(source, files).equals(head.last() + "\n"));
  }

  private static String lastRecord(MirrorSource source, Map<String, Listed> files)
      throws IOException {
    String file = MirrorListing.LAST_RECORD;
    return download(
        source, file, size(files, file), bytes -> new String(bytes, StandardCharsets.US_ASCII));
  }

  private static long size(Map<String, Listed> files, String file) {
    Listed listed = files.get(file);
    return listed == null ? 0 : listed.size();
  }

  /** Downloads and parses the start of a file. */
  static <T> T download(MirrorSource source, String file, long length, IoFunction<byte[], T> parser)
      throws IOException {
    if (length > Checkpoint.MAX_HEAD_BYTES) {
      throw new DamagedException(file, "the file is too large");
    }
    // rclone remembers the size of a file that has since been replaced.
    return RetryPolicy.upTo(ATTEMPTS, e -> !(e instanceof StalledException))
        .then((_, _) -> source.reconnect())
        .run(_ -> parser.apply(MirrorClient.tryRead(source, file, 0, (int) length)));
  }
}
