package io.intarsia.library.spare;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.object.BodyWriter;
import java.io.IOException;
import java.util.Base64;

/**
 * Notes in the list of publications where the log of releases up to 0.8.0 ends. The versions that
 * they published keep their free blocks, and a record that sets the default does not show which
 * release wrote it. Specified in docs/internals/formats/service.md.
 */
public final class PublicationsUpgrade {
  public static final int FORMAT = 2;
  private static final int EARLIER_FORMAT = 1;

  private PublicationsUpgrade() {}

  /** Requires the commit lock. */
  public static void note(ServiceStore files, long lastRecord) throws IOException {
    String file = StoreFile.PUBLICATIONS.names().getFirst();
    try {
      String text = files.read(file);
      String upgraded = text == null ? null : encode(decode(text, lastRecord));
      if (upgraded != null && !upgraded.equals(text)) {
        files.write(file, upgraded);
      }
    } catch (DamagedException | IllegalArgumentException e) {
      DebugLog.ignored("cannot read the list of published images", e); // it serves nothing now
    }
  }

  /**
   * The bytes of the list, converted if it has the earlier format.
   *
   * @throws IllegalArgumentException if the text is invalid
   */
  public static byte[] decode(String text, long lastRecord) {
    byte[] bytes = Base64.getDecoder().decode(text.replace("\"", ""));
    if (bytes.length == 0 || bytes[0] != EARLIER_FORMAT) {
      return bytes;
    }
    BodyWriter header = new BodyWriter().u8(FORMAT).varint(lastRecord).varint(0);
    return header.raw(bytes, 1, bytes.length - 1).toByteArray();
  }

  public static String encode(byte[] bytes) {
    return '"' + Base64.getEncoder().encodeToString(bytes) + '"';
  }
}
