package io.intarsia.maintain.rebase.layout;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails.FileSystemDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A partition or logical volume, with the identifiers by which its system can refer to it. Those
 * that it lacks are empty.
 *
 * @param type that of its content, such as {@code ext4} or {@code swap}
 * @param uuid that of its content; a FAT file system has a serial number instead
 * @param deviceUuid that of the partition, logical volume or array itself
 */
public record GuestVolume(
    PartitionDetails details, String type, String uuid, String label, String deviceUuid) {
  private static final Set<String> EFI_TYPES =
      Set.of("c12a7328-f81f-11d2-ba4b-00a0c93ec93b", "0xef");
  private static final int MBR_SIGNATURE = 440;
  private static final int SWAP_UUID = 1036;
  private static final int SWAP_LABEL = 1052;
  private static final int LUKS_UUID = 168;
  private static final int HEADER_BYTES = 2048;

  /** Reads from the disk what the store does not index. */
  static GuestVolume of(PartitionDetails place, String scheme, ByteSource disk) throws IOException {
    String deviceUuid = orEmpty(place.uuid());
    if (scheme.equals("mbr") && place.name().matches("p\\d{1,3}")) {
      int signature = LittleEndian.i32(disk.read(MBR_SIGNATURE, Integer.BYTES), 0);
      deviceUuid = "%08x-%02x".formatted(signature, Integer.parseInt(place.name().substring(1)));
    }
    FileSystemDetails content = place.filesystem();
    if (content == null) {
      return new GuestVolume(place, "", "", "", deviceUuid);
    }
    return switch (content.type()) {
      case "swap", "swsuspend" -> {
        byte[] header = header(place, disk);
        ByteBuffer bytes = ByteBuffer.wrap(header).position(SWAP_UUID);
        UUID uuid = new UUID(bytes.getLong(), bytes.getLong());
        String text = uuid.equals(new UUID(0, 0)) ? "" : uuid.toString();
        yield new GuestVolume(place, "swap", text, text(header, SWAP_LABEL, 16), deviceUuid);
      }
      case "crypto_LUKS" ->
          new GuestVolume(place, "LUKS", text(header(place, disk), LUKS_UUID, 36), "", deviceUuid);
      default ->
          new GuestVolume(
              place, content.type(), orEmpty(content.uuid()), orEmpty(content.label()), deviceUuid);
    };
  }

  private static byte[] header(PartitionDetails place, ByteSource disk) throws IOException {
    Long offset = place.offset();
    if (offset == null && !place.segments().isEmpty()) {
      List<PlaceEntry.Area> areas = place.segments().getFirst().areas();
      offset = areas.isEmpty() ? null : Long.valueOf(areas.getFirst().offset());
    }
    return offset == null || offset > disk.size() - HEADER_BYTES
        ? new byte[HEADER_BYTES]
        : disk.read(offset, HEADER_BYTES);
  }

  private static String text(byte[] bytes, int offset, int maxLength) {
    return new String(bytes, offset, maxLength, StandardCharsets.UTF_8).split("\0", -1)[0];
  }

  private static String orEmpty(@Nullable String text) {
    return text == null ? "" : text;
  }

  /** As {@code show} lists it: {@code p1}, {@code group/volume} or {@code md/name}. */
  public String name() {
    return details.name();
  }

  public String partitionLabel() {
    return orEmpty(details.label());
  }

  public boolean isPartition() {
    return details.kind() == StoredPlace.Kind.PARTITION;
  }

  public boolean isArray() {
    return name().startsWith("md/");
  }

  public boolean isLogical() {
    return !isPartition() && !isArray();
  }

  boolean isSwap() {
    return type.equals("swap");
  }

  boolean isEfi() {
    return EFI_TYPES.contains(details.type());
  }

  public boolean hasFiles() {
    FileSystemDetails content = details.filesystem();
    return content != null && content.understood();
  }

  /** A logical volume's name in {@code /dev/mapper}. */
  public String mapperName() {
    return name().replace("-", "--").replace('/', '-');
  }

  /** Such as {@code xfs on LVM}. */
  public String description() {
    return type + (isPartition() ? "" : isArray() ? " on RAID" : " on LVM");
  }
}
