package io.intarsia.maintain.rebase.boot;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.maintain.mount.GuestPath;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.identity.BaseTranslation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/** A boot loader or unified kernel image, into which a builder may have compiled a UUID. */
final class EfiProgram {
  private static final int WINDOW_BYTES = 1 << 20;

  /** More than the longest identifier. */
  private static final int OVERLAP_BYTES = 128;

  private static final int PE_HEADER_POINTER = 0x3c;

  /** Where a PE32+ header has the size of the certificate table. */
  private static final int SIGNATURE_SIZE = 24 + 148;

  private EfiProgram() {}

  /** Translates the identifiers in a program that was copied from the base. */
  static void translate(Path root, String path, BaseTranslation translation) throws IOException {
    Path program = GuestPath.file(root, path);
    if (program == null) {
      return;
    }
    try (RandomAccessFile file = new RandomAccessFile(program.toFile(), "rw")) {
      for (long at = 0; at < file.length(); at += WINDOW_BYTES - OVERLAP_BYTES) {
        String text = SystemFiles.text(read(file, at));
        String translated = translation.identifiers().translateUnique(text);
        if (!translated.equals(text)) {
          if (translated.length() != text.length() || isSigned(read(file, 0))) {
            throw translation
                .layouts()
                .refusal(
                    "has a UUID of its own disk built into "
                        + path
                        + ", which is signed or has no room for the image's");
          }
          file.seek(at);
          file.write(SystemFiles.bytes(translated));
        }
      }
    }
  }

  private static byte[] read(RandomAccessFile file, long offset) throws IOException {
    byte[] bytes = new byte[(int) Math.min(WINDOW_BYTES, file.length() - offset)];
    file.seek(offset);
    file.readFully(bytes);
    return bytes;
  }

  private static boolean isSigned(byte[] start) {
    if (start.length < PE_HEADER_POINTER + Integer.BYTES) {
      return false;
    }
    long at = LittleEndian.u32(start, PE_HEADER_POINTER) + SIGNATURE_SIZE;
    return at + Integer.BYTES <= start.length && LittleEndian.u32(start, (int) at) != 0;
  }
}
