package io.intarsia.command.terminal;

import io.intarsia.formats.image.DiskImages;
import io.intarsia.formats.image.compressed.Compression;
import io.intarsia.library.checkout.CheckOutRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.TypeConversionException;

/** The values of {@code --format}. */
public final class Formats {
  private Formats() {}

  /** The formats that a check-in can read. */
  public static Iterator<String> read() {
    return readable().iterator();
  }

  public static String toRead(String text) {
    return oneOf(readable(), text, "input");
  }

  public static String toWrite(String text) {
    return oneOf(CheckOutRequest.formats(), text, "output");
  }

  private static List<String> readable() {
    List<String> formats = new ArrayList<>(DiskImages.FORMATS);
    for (Compression compression : Compression.values()) {
      formats.add(compression.format());
    }
    return formats;
  }

  private static String oneOf(List<String> formats, String text, String direction) {
    if (formats.contains(text)) {
      return text;
    }
    throw new TypeConversionException(
        "invalid "
            + direction
            + " format '"
            + text
            + "': expected one of "
            + String.join(", ", formats));
  }
}
