package io.intarsia.mirror;

import java.util.List;
import java.util.stream.Stream;

/**
 * What an update or a restore has done.
 *
 * @param isDamaged whether the store has damage, or was restored from an incomplete mirror
 * @param repaired the files that were damaged or lost in the mirror, and have been replaced
 * @param verifiedFiles the size of the sample that was downloaded and compared
 */
public record MirrorResult(
    long copiedFiles,
    long copiedBytes,
    long deletedFiles,
    boolean isDamaged,
    List<String> repaired,
    long verifiedFiles,
    long verifiedBytes) {
  private static final int MAX_NAMED = 3;

  public MirrorResult(long copiedFiles, long copiedBytes, long deletedFiles, boolean isDamaged) {
    this(copiedFiles, copiedBytes, deletedFiles, isDamaged, List.of(), 0, 0);
  }

  MirrorResult plus(MirrorResult other) {
    return new MirrorResult(
        copiedFiles + other.copiedFiles,
        copiedBytes + other.copiedBytes,
        deletedFiles + other.deletedFiles,
        isDamaged || other.isDamaged,
        Stream.concat(repaired.stream(), other.repaired.stream()).toList(),
        verifiedFiles + other.verifiedFiles,
        verifiedBytes + other.verifiedBytes);
  }

  /** Says which files were replaced. */
  public String repairText() {
    return "replaced %d damaged or missing %s in the mirror (%s)"
        .formatted(repaired.size(), repaired.size() == 1 ? "file" : "files", names(repaired));
  }

  /** The first few names, for a message. */
  static String names(List<String> files) {
    int more = files.size() - MAX_NAMED;
    return String.join(", ", files.stream().limit(MAX_NAMED).toList())
        + (more > 0 ? " and " + more + " more" : "");
  }
}
