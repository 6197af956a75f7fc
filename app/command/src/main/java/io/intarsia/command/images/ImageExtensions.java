package io.intarsia.command.images;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The file name extensions from which other programs guess the format of a disk image. */
public final class ImageExtensions {
  private static final Map<String, String> FORMATS =
      Map.of(
          "qcow2", "qcow2", "qcow", "qcow2", "vmdk", "vmdk", "vdi", "vdi", "vhd", "vhd", "vhdx",
          "vhdx");

  private ImageExtensions() {}

  /** The format that a file's name implies, or null for a raw disk. */
  public static @Nullable String impliedFormat(String file) {
    if (file.matches("(?is).*-(flat|f\\d{3,})\\.vmdk")) {
      return null; // the raw extent of a VMDK disk
    }
    return FORMATS.get(file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
  }
}
