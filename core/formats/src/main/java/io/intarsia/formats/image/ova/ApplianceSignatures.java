package io.intarsia.formats.image.ova;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.TextSignature;
import java.io.IOException;
import java.util.Locale;

/** Detects appliances by their content. */
public final class ApplianceSignatures {
  private static final int HEAD_BYTES = 4096;

  private ApplianceSignatures() {}

  /** Whether a file is a text that begins like an OVF descriptor. */
  public static boolean isDescriptor(ByteSource file) throws IOException {
    int length = (int) Math.min(HEAD_BYTES, file.size());
    String text = TextSignature.of(file.read(0, length));
    return text.stripLeading().startsWith("<")
        && text.contains("Envelope")
        && text.toLowerCase(Locale.ROOT).contains("ovf");
  }
}
