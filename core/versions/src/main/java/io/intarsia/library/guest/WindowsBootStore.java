package io.intarsia.library.guest;

import io.intarsia.library.view.StoredPlace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The Boot Configuration Data (BCD) of Windows. It is only searched for partition IDs, which rules
 * out the installations that it cannot start, but does not reveal the default.
 *
 * @param data one character for each byte
 */
record WindowsBootStore(String data) {

  static WindowsBootStore read(GuestDirectory files) throws IOException {
    byte[] uefi = files.bytes("/EFI/Microsoft/Boot/BCD");
    return new WindowsBootStore(text(uefi.length > 0 ? uefi : files.bytes("/Boot/BCD")));
  }

  /** A GPT partition is named by its GUID, an MBR partition by its offset and disk signature. */
  boolean mentions(StoredPlace place, GuestDisks disks) throws IOException {
    Long offset = place.offset();
    if (data.isEmpty() || offset == null || place.kind() != StoredPlace.Kind.PARTITION) {
      return false;
    }
    if (place.uuid() == null) {
      return has(buffer(8).putLong(offset)) && has(buffer(4).putInt(disks.signature(place.disk())));
    }
    UUID guid = UUID.fromString(place.uuid());
    long high = guid.getMostSignificantBits();
    return has(
        buffer(16)
            .putInt((int) (high >> 32))
            .putShort((short) (high >> 16))
            .putShort((short) high)
            .putLong(Long.reverseBytes(guid.getLeastSignificantBits())));
  }

  private boolean has(ByteBuffer filled) {
    return data.contains(StandardCharsets.ISO_8859_1.decode(filled.flip()));
  }

  private static ByteBuffer buffer(int length) {
    return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
