package io.intarsia.maintain.rebase.boot;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.identity.BaseTranslation;
import java.io.IOException;

/** A boot loader or unified kernel image, into which a builder may have compiled a UUID. */
final class EfiProgram {
  /** The most that FAT can store. */
  private static final long MAX_BYTES = 4L << 30;

  private static final int WINDOW_BYTES = 1 << 20;

  /** More than the longest identifier. */
  private static final int OVERLAP_BYTES = 128;

  private static final int PE_HEADER_POINTER = 0x3c;

  /** Where a PE32+ header has the size of the certificate table. */
  private static final int SIGNATURE_SIZE = 24 + 148;

  private EfiProgram() {}

  /** Translates the identifiers in a program that was copied from the base. */
  static void translate(ImageFiles root, String path, BaseTranslation translation)
      throws IOException {
    if (!root.isFile(path)) {
      return;
    }
    try (ImageFile file = root.open(path, ImageFile.READ_WRITE, 0)) {
      long size = Math.min(file.status().size(), MAX_BYTES);
      for (long at = 0; at < size; at += WINDOW_BYTES - OVERLAP_BYTES) {
        String text = SystemFiles.text(file.read(at, WINDOW_BYTES));
        String translated = translation.identifiers().translateUnique(text);
        if (!translated.equals(text)) {
          if (translated.length() != text.length() || isSigned(file.read(0, WINDOW_BYTES))) {
            throw translation
                .layouts()
                .refusal(
                    "has a UUID of its own disk built into "
                        + path
                        + ", which is signed or has no room for the image's");
          }
          file.write(at, SystemFiles.bytes(translated), 0, translated.length());
        }
      }
    }
  }

  private static boolean isSigned(byte[] start) {
    if (start.length < PE_HEADER_POINTER + Integer.BYTES) {
      return false;
    }
    long at = LittleEndian.u32(start, PE_HEADER_POINTER) + SIGNATURE_SIZE;
    return at + Integer.BYTES <= start.length && LittleEndian.u32(start, (int) at) != 0;
  }
}
