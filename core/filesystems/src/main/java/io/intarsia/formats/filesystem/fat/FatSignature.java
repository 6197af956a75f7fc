package io.intarsia.formats.filesystem.fat;

import static io.intarsia.formats.filesystem.fat.FatLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** Distinguishes FAT from other boot sectors. */
public final class FatSignature {
  private static final int SIGNATURE = 0xAA55;
  private static final byte[] BITLOCKER = "-FVE-FS-".getBytes(StandardCharsets.US_ASCII);

  /** BitLocker To Go has a GUID in an otherwise ordinary boot sector. */
  private static final int TO_GO_OFFSET = 424;

  private static final byte[] TO_GO = HexFormat.of().parseHex("3bd66749292ed84a8399f6a339e3d001");
  private static final byte[] TYPE = "FAT".getBytes(StandardCharsets.US_ASCII);

  private FatSignature() {}

  /**
   * FAT has no magic, so this looks for a plausible parameter block in a sector that has either a
   * jump and a boot signature, or the name of the type.
   */
  public static boolean recognises(ByteSource source) throws IOException {
    if (source.size() < BOOT_SECTOR_BYTES) {
      return false;
    }
    byte[] sector = source.read(0, BOOT_SECTOR_BYTES);
    boolean boots =
        (sector[0] == (byte) 0xEB || sector[0] == (byte) 0xE9)
            && LittleEndian.u16(sector, BS_SIGNATURE) == SIGNATURE;
    boolean named = has(sector, EBR_16 + EBR_TYPE, TYPE) || has(sector, EBR_32 + EBR_TYPE, TYPE);
    if (!(boots || named)
        || has(sector, BS_OEM_NAME, BITLOCKER)
        || has(sector, TO_GO_OFFSET, TO_GO)) {
      return false;
    }
    try {
      BootSector boot = BootSector.parse(source.description(), sector);
      return boot.dataOffset() <= source.size();
    } catch (UnsupportedException e) {
      return true;
    } catch (MalformedException e) {
      return false;
    }
  }

  /** Whether the source is a drive encrypted by BitLocker To Go, which looks like FAT. */
  public static boolean isBitLockerToGo(ByteSource source) throws IOException {
    return source.size() >= BOOT_SECTOR_BYTES
        && has(source.read(0, BOOT_SECTOR_BYTES), TO_GO_OFFSET, TO_GO);
  }

  private static boolean has(byte[] sector, int at, byte[] bytes) {
    return Arrays.equals(sector, at, at + bytes.length, bytes, 0, bytes.length);
  }
}
