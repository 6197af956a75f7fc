package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.filesystem.EntryNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The junk that a check-in would drop, for callers that leave it out themselves.
 *
 * @param ranges for each disk
 * @param names the CRC-32 of each name in the paths of all junk files, dropped or not
 * @param refusals why junk is kept
 */
public record JunkSearch(List<RangeList> ranges, Set<Long> names, List<String> refusals) {
  /** Includes the usual names of btrfs subvolumes. */
  private static final Pattern USUAL_NAME =
      Pattern.compile("(?i).*swap.*|pagefile\\.sys|hiberfil\\.sys|var|lib|root|@|@rootfs|@var");

  /** Reads the metadata of all files. */
  public static JunkSearch everywhere(List<ByteSource> disks, Set<Junk> wanted) throws IOException {
    return planner(disks, wanted).findJunk(UnaryOperator.identity());
  }

  /**
   * Follows only the usual names and the {@link #names} of an earlier search. It cannot see whether
   * other files share the blocks, so it can only confirm an earlier result.
   */
  public static JunkSearch byName(List<ByteSource> disks, Set<Junk> wanted, Set<Long> names)
      throws IOException {
    Predicate<byte[]> isListed =
        name ->
            names.contains(checksum(name))
                || USUAL_NAME.matcher(new String(name, StandardCharsets.ISO_8859_1)).matches();
    return planner(disks, wanted).findJunk(fs -> new FilteredFileSystem(fs, isListed));
  }

  private static Planner planner(List<ByteSource> disks, Set<Junk> wanted) {
    return new Planner(disks, new PlanOptions(true, false, wanted));
  }

  static JunkSearch of(ImagePlan plan, List<SpecialFiles.JunkFile> files, List<String> refusals) {
    Set<Long> names = new HashSet<>();
    for (SpecialFiles.JunkFile file : files) {
      EntryNames.split(file.path()).forEach(name -> names.add(checksum(name)));
    }
    return new JunkSearch(plan.droppedRanges(), names, refusals);
  }

  private static long checksum(byte[] name) {
    CRC32 crc = new CRC32();
    crc.update(name);
    return crc.getValue();
  }
}
