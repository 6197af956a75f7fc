package io.intarsia.library.extract;

import java.util.List;
import java.util.stream.Stream;

/**
 * What an extraction could not do.
 *
 * @param notKept kinds of things that were not kept or written
 * @param missing files and directories that should stand in the directory and do not; sockets,
 *     devices and links that this machine cannot have do not count, nor does what is damaged
 * @param damaged paths inside the image, in the bytes of the disk, of the files that the store has
 *     lost something of, and were not written, and of directories of which files may be missing
 * @param damagedLeftOut how many more there are
 */
public record ExtractResult(
    List<NotKept> notKept, long missing, List<byte[]> damaged, long damagedLeftOut) {

  /** What this and a later extraction could not do. */
  public ExtractResult and(ExtractResult later) {
    return new ExtractResult(
        joined(notKept, later.notKept),
        missing + later.missing,
        joined(damaged, later.damaged),
        damagedLeftOut + later.damagedLeftOut);
  }

  private static <T> List<T> joined(List<T> a, List<T> b) {
    return b.isEmpty() ? a : Stream.concat(a.stream(), b.stream()).toList();
  }

  /**
   * Files that have the same thing amiss.
   *
   * @param what was not kept, as the beginning of a sentence
   * @param files how many there are
   * @param first path of one inside the image, in the bytes of the disk
   */
  public record NotKept(String what, long files, byte[] first) {
    private static final int MAX_PATH_CHARACTERS = 200;

    /** One sentence for people. */
    @Override
    public String toString() {
      String path = HostPath.text(first);
      String end =
          path.length() <= MAX_PATH_CHARACTERS
              ? path
              : "..." + path.substring(path.length() - MAX_PATH_CHARACTERS);
      return what + ": " + (files == 1 ? "" : files + " files, the first is ") + end;
    }
  }
}
