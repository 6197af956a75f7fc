package io.intarsia.command;

import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.DiskNames;
import io.intarsia.library.view.VersionDetails;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * The disk that {@code --disk} selects.
 *
 * @param image the exact version if a name was looked up, since numbers differ between versions
 * @param number null without the option
 */
public record ChosenDisk(ImageReference image, @Nullable Integer number) {
  public static final String FORMS =
      "its number (0 is the first) or its name as printed by 'show', such as vdb";

  static String parse(String text) {
    if (!DiskNames.isValid(text)) {
      throw new TypeConversionException("invalid disk '" + text + "': expected " + FORMS);
    }
    return text;
  }

  public static ChosenDisk of(Library library, ImageReference image, @Nullable String disk)
      throws IOException {
    Integer number = disk == null ? null : DiskNames.number(disk);
    if (disk == null || number != null) {
      return new ChosenDisk(image, number);
    }
    VersionDetails version = library.show(image);
    return new ChosenDisk(
        new ImageReference(version.summary().image(), version.summary().version()),
        version.diskNumber(disk));
  }
}
