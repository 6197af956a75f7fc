package io.intarsia.store;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.CopiedValue;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Magic;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;

/** The encoding of the settings. Specified in docs/internals/formats/store.md. */
public final class StoreSettingsFile {
  static final String KEY = "settings";
  static final String COPY = "settings.copy";
  static final int LENGTH = 48;

  private static final String MAGIC = "INTSETT\n";
  private static final int VERSION = 2;

  /** Has no undelete period, so the default applies. */
  private static final int FIRST_VERSION = 1;

  /** Used only while its flag is set, which older releases would read as "no frame checks". */
  private static final int DECRYPTED_VERSION = 3;

  private static final int PARITY_DISABLED = 10;
  private static final int DEFAULT_ACCESS = 11;
  private static final int KEEP_DAYS = 12;
  private static final int UNDELETE_DAYS = 14;
  private static final int FRAME_SIZE = 16;
  private static final int LEVEL = 20;
  private static final int PACK_SIZE = 24;
  private static final int REWRITE_BELOW = 32;
  private static final int SLACK = 34;
  private static final int AUTO = 36;
  private static final int FRAME_CHECKS_DISABLED = 38;
  private static final int ACCEPTS_DECRYPTED = 39;
  private static final int CHECKSUM = 40;

  private StoreSettingsFile() {}

  /** Falls back to the options in the header if the settings were never changed. */
  public static StoreSettings read(BlobStore blobs, StoreHeader header) throws IOException {
    byte[] bytes = files(blobs, header).read();
    return bytes == null ? StoreSettings.first(header) : decode(KEY, bytes, header);
  }

  /** The file of the settings and its copy. */
  public static CopiedValue files(BlobStore blobs, StoreHeader header) {
    return new CopiedValue(blobs, KEY, COPY, LENGTH, (file, bytes) -> decode(file, bytes, header));
  }

  static byte[] encode(StoreSettings settings) {
    byte[] bytes = new byte[LENGTH];
    Magic.put(bytes, MAGIC, settings.acceptsDecrypted() ? DECRYPTED_VERSION : VERSION);
    LittleEndian.put16(bytes, UNDELETE_DAYS, settings.gc().undeleteDays());
    bytes[PARITY_DISABLED] = (byte) (settings.heals() ? 0 : 1);
    bytes[DEFAULT_ACCESS] = (byte) settings.accessOfAll();
    int keepDays = settings.gc().keepDays();
    // older programs write 0, which leaves the default
    LittleEndian.put16(
        bytes, KEEP_DAYS, keepDays == GcPolicy.DEFAULT.keepDays() ? 0 : keepDays + 1);
    StoreOptions options = settings.options();
    LittleEndian.put32(bytes, FRAME_SIZE, options.frameSize());
    LittleEndian.put32(bytes, LEVEL, options.compressionLevel());
    LittleEndian.put64(bytes, PACK_SIZE, options.packSize());
    LittleEndian.put16(bytes, REWRITE_BELOW, settings.gc().rewriteBelow());
    LittleEndian.put16(bytes, SLACK, settings.gc().slack());
    LittleEndian.put16(bytes, AUTO, settings.gc().auto());
    bytes[FRAME_CHECKS_DISABLED] = (byte) (settings.checksFrames() ? 0 : 1);
    bytes[ACCEPTS_DECRYPTED] = (byte) (settings.acceptsDecrypted() ? 1 : 0);
    LittleEndian.put64(bytes, CHECKSUM, TwinCrc.of(bytes, 0, CHECKSUM));
    return bytes;
  }

  static StoreSettings decode(String file, byte[] bytes, StoreHeader header) throws StoreException {
    if (bytes.length != LENGTH) {
      throw new DamagedException(file, "expected " + LENGTH + " bytes, found " + bytes.length);
    }
    try {
      int version = Math.clamp(Magic.version(bytes), FIRST_VERSION, DECRYPTED_VERSION);
      Magic.check(file, bytes, MAGIC, version, CHECKSUM);
      StoreOptions options =
          new StoreOptions(
              header.chunkSize(),
              LittleEndian.i32(bytes, FRAME_SIZE),
              LittleEndian.i64(bytes, PACK_SIZE),
              LittleEndian.i32(bytes, LEVEL));
      int keepDays = LittleEndian.u16(bytes, KEEP_DAYS);
      GcPolicy gc =
          new GcPolicy(
              LittleEndian.u16(bytes, REWRITE_BELOW),
              LittleEndian.u16(bytes, SLACK),
              LittleEndian.u16(bytes, AUTO),
              keepDays == 0 ? GcPolicy.DEFAULT.keepDays() : keepDays - 1,
              version == FIRST_VERSION
                  ? GcPolicy.DEFAULT.undeleteDays()
                  : LittleEndian.u16(bytes, UNDELETE_DAYS));
      return new StoreSettings(
          options,
          gc,
          bytes[FRAME_CHECKS_DISABLED] == 0,
          bytes[PARITY_DISABLED] == 0,
          bytes[DEFAULT_ACCESS],
          0,
          bytes[ACCEPTS_DECRYPTED] != 0);
    } catch (IllegalArgumentException e) {
      throw new DamagedException(file, String.valueOf(e.getMessage()));
    }
  }
}
