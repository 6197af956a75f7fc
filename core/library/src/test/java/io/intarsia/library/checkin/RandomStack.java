package io.intarsia.library.checkin;

import static io.intarsia.library.checkin.VolumeWriter.UNIT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Disks that hold a file system under random containers. The seed alone determines the layout. */
final class RandomStack {
  /** Occurs all over the files. A member that missed writes has {@link #OUTDATED} instead. */
  static final String CURRENT = "current!";

  static final String OUTDATED = "outdated";

  private static final Kind[] KINDS = Kind.values();

  /**
   * Half of a smaller physical volume can regain its full size through trailing metadata. It is
   * then indistinguishable from a clone, and makes the original ambiguous.
   */
  private static final int MIN_STRIPED = 16 * UNIT;

  private enum Kind {
    TABLE,
    LINEAR,
    STRIPED,
    ORIGIN,
    THIN,
    RAID1,
    STALE_RAID1,
    MD,
    DEGRADED_MD,
    STALE_MD,
    // The rest cannot be read, although each shows the start of its contents.
    MD_STRIPES,
    INTEL_STRIPES,
    DYNAMIC_DISK,
    DRBD
  }

  final List<byte[]> disks = new ArrayList<>();
  final boolean isReadable;

  /** Whether any layer forbids dropping. */
  boolean isShared;

  private final Random random;
  private final VolumeWriter writer;
  private final StringBuilder description = new StringBuilder();

  RandomStack(long seed, byte[] fileSystem) {
    random = new Random(seed);
    writer = new VolumeWriter(random);
    isReadable = store(fileSystem, 1 + random.nextInt(4), false);
  }

  static byte[] outdated(byte[] data) {
    return new String(data, ISO_8859_1).replace(CURRENT, OUTDATED).getBytes(ISO_8859_1);
  }

  /** Stores a device on one or more disks, and returns whether it is readable. */
  private boolean store(byte[] data, int depth, boolean mustBeReadable) {
    if (depth == 0 || disks.size() > 6) {
      disks.add(data);
      description.append("disk ");
      return true;
    }
    Kind kind =
        KINDS[
            random.nextInt(
                mustBeReadable ? List.of(KINDS).indexOf(Kind.MD_STRIPES) : KINDS.length)];
    if ((kind == Kind.MD_STRIPES || kind == Kind.INTEL_STRIPES) && data.length < MIN_STRIPED) {
      kind = Kind.DRBD;
    }
    boolean isStale = kind == Kind.STALE_MD || kind == Kind.STALE_RAID1;
    boolean isMirror = isStale || kind == Kind.MD || kind == Kind.RAID1;
    isShared |= kind.compareTo(Kind.ORIGIN) >= 0;
    description.append(kind).append("( ");
    List<Boolean> readable = new ArrayList<>();
    for (byte[] member : members(kind, data, isStale)) {
      // Without the current member, nothing would show that the other is out of date.
      readable.add(store(member, depth - 1, mustBeReadable || isStale));
    }
    description.append(") ");
    return kind.compareTo(Kind.MD_STRIPES) < 0
        && (isMirror ? readable.contains(true) : !readable.contains(false));
  }

  private List<byte[]> members(Kind kind, byte[] data, boolean isStale) {
    List<byte[]> copies = List.of(isStale ? outdated(data) : data, data);
    return switch (kind) {
      case TABLE -> List.of(VolumeWriter.table(0x83, data));
      case LINEAR -> writer.linear(data);
      case STRIPED -> data.length % (2 * UNIT) == 0 ? writer.striped(data) : writer.linear(data);
      case ORIGIN -> writer.origin(data);
      case THIN -> writer.thin(List.of(data), 0);
      case RAID1, STALE_RAID1 -> writer.raid1(copies, isStale);
      case MD, STALE_MD -> writer.md(1, copies, isStale);
      case DEGRADED_MD -> List.of(writer.md(1, copies, false).get(random.nextInt(2)));
      case MD_STRIPES -> writer.md(0, VolumeWriter.stripes(data), false);
      case INTEL_STRIPES ->
          VolumeWriter.stripes(data).stream()
              .map(each -> VolumeWriter.trailer(each, 1024, "Intel Raid ISM Cfg Sig. 1.0.00"))
              .toList();
      case DRBD -> List.of(VolumeWriter.trailer(data, 4096 - 60, "\u0083t\u0002k"));
      case DYNAMIC_DISK -> {
        int half = data.length / UNIT / 2 * UNIT;
        byte[] tail = Arrays.copyOfRange(data, half, data.length);
        yield List.of(
            VolumeWriter.table(
                0x42, VolumeWriter.join(Arrays.copyOf(data, half), outdated(data), tail)));
      }
    };
  }

  @Override
  public String toString() {
    return description.toString();
  }
}
