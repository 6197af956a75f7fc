package io.intarsia.library.view;

import io.intarsia.formats.filesystem.signature.Signatures;
import io.intarsia.formats.partition.PartitionTypes;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.library.view.UnreadPlace.Kind;
import io.intarsia.library.view.UnreadPlace.Reach;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the partitions, volumes and disks of a stored image that may hold files, but have no
 * listing. It uses only what all releases have stored, and reads no chunks.
 */
public record UnreadPlaces(ObjectSource objects, StoredImage image) {
  /** Unrecognized data in a place of up to this size is taken for boot code or settings. */
  private static final long SMALL_BYTES = 4 << 20;

  private static final Set<String> EFI_TYPES =
      Set.of("c12a7328-f81f-11d2-ba4b-00a0c93ec93b", "0xef");

  /** Types of partitions: Linux boot (XBOOTLDR), Windows recovery. */
  private static final Set<String> HELPER_TYPES =
      Set.of(
          "bc13c2ff-59e6-4262-a352-b275fd6f7172", "de94bba4-06d1-4d40-a16a-bfd50179d6ac", "0x27");

  /** Whether a place only serves to start or rescue a system. */
  public static boolean isBootPartition(StoredPlace place) {
    return EFI_TYPES.contains(place.type()) || HELPER_TYPES.contains(place.type());
  }

  /** A container without a problem has its volumes listed as places of their own. */
  static List<StoredPlace> unlisted(StoredImage image) {
    return image.places().stream()
        .filter(place -> place.fileSystem() == null && place.signature() != null)
        .filter(place -> place.problem() != null && !holdsNoFiles(image, place))
        .toList();
  }

  public List<UnreadPlace> find() throws IOException {
    List<UnreadPlace> found = new ArrayList<>();
    for (StoredDisk disk : image.disks()) {
      DiskManifest manifest = disk.manifest();
      if (manifest.partitions().isEmpty() && !manifest.problems().isEmpty()) {
        found.add(
            UnreadPlace.unread(
                disk.name(), Kind.POSSIBLE_ROOT, "its partition table is unreadable"));
      }
    }
    for (StoredPlace place : image.places()) {
      UnreadPlace unread = place.fileSystem() == null ? withoutFiles(place) : null;
      if (unread != null) {
        found.add(unread);
      }
    }
    return found;
  }

  private @Nullable UnreadPlace withoutFiles(StoredPlace place) throws IOException {
    String reason = problem(place);
    if (holdsNoFiles(image, place)) {
      return null;
    }
    if (reason.isEmpty()) {
      // A container without a problem has its volumes listed as places of their own.
      if (place.signature() != null || place.length() <= SMALL_BYTES || isBlank(place)) {
        return null;
      }
      reason = "it holds unrecognized data, which may be encrypted";
    }
    boolean mayBeRoot =
        place.kind() != StoredPlace.Kind.FILE
            && !isBootPartition(place)
            && !isOnHybridIso(image, place);
    // Vendors keep their own formats in recovery partitions.
    boolean isVendorData = isBootPartition(place) && place.signature() == null;
    return UnreadPlace.unread(place.name(), mayBeRoot ? Kind.POSSIBLE_ROOT : Kind.OTHER, reason)
        .limitedTo(isVendorData ? Reach.NONE : Reach.PATH);
  }

  private static String problem(StoredPlace place) {
    String text = Objects.requireNonNullElse(NoteText.of(place.problem()), "");
    return text.replace("; stored as blocks", "");
  }

  private static boolean holdsNoFiles(StoredImage image, StoredPlace place) {
    String signature = place.signature();
    if (signature == null || signature.equals("crypto_LUKS")) { // swap is often encrypted
      return PartitionTypes.holdsNoFiles(place.type())
          || (signature == null && EFI_TYPES.contains(place.type()))
          || (place.kind() == StoredPlace.Kind.VOLUME
              && place.name().matches("(?i).*/(lv[_-]?)?swap[_-]?\\d*"));
    }
    return Signatures.holdsNoFiles(signature)
        || (signature.equals("iso9660") && isOnHybridIso(image, place));
  }

  /** Whether the place is a partition of a disk that was read as one file system. */
  private static boolean isOnHybridIso(StoredImage image, StoredPlace place) {
    StoredPlace whole = image.place(place.disk() == 0 ? "p0" : "d" + place.disk() + "/p0");
    return place.kind() == StoredPlace.Kind.PARTITION
        && whole != null
        && whole.fileSystem() != null;
  }

  private boolean isBlank(StoredPlace place) throws IOException {
    Long offset = place.offset();
    if (offset != null) {
      return isBlank(place.disk(), offset, place.length());
    }
    for (PlaceEntry.Segment segment : place.segments()) {
      for (PlaceEntry.Area area : segment.areas()) {
        if (!isBlank(area.disk(), area.offset(), segment.length() / segment.areas().size())) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean isBlank(int disk, long offset, long length) throws IOException {
    BlockMap map = image.disk("the image", disk).manifest().blockMap(objects);
    long end = offset + Math.min(length, map.diskSize() - offset);
    boolean[] isBlank = {true};
    long segment = offset - offset % BlockMap.SEGMENT_BYTES;
    while (isBlank[0] && segment < end && (segment = map.nextStoredSegment(segment)) < end) {
      map.visit(
          segment,
          segment + BlockMap.SEGMENT_BYTES,
          (at, _, _, count) -> isBlank[0] &= at >= end || at + count <= offset);
      segment += BlockMap.SEGMENT_BYTES;
    }
    return isBlank[0];
  }
}
