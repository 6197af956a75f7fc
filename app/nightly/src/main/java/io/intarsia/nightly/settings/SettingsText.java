package io.intarsia.nightly.settings;

import io.intarsia.bytes.text.WrittenText;
import io.intarsia.remote.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Reads a settings file. */
public final class SettingsText {
  private SettingsText() {}

  /** A missing file is empty. So is an unreadable one, which is also a problem. */
  static String read(Path file, Assignments found) {
    try {
      return read(file);
    } catch (IOException e) {
      found.problems.add(String.valueOf(e.getMessage()));
      return "";
    }
  }

  /** A missing file is empty. Errors name the file. */
  public static String read(Path file) throws IOException {
    try {
      return Files.notExists(file, LinkOption.NOFOLLOW_LINKS)
          ? ""
          : withPlainSpaces(WrittenText.readReplacing(file).replaceAll("\r\n?", "\n"));
    } catch (IOException e) {
      String why = Failure.of(e).message();
      throw new IOException(why.startsWith(file.toString()) ? why : file + ": " + why, e);
    }
  }

  /** Text that was copied from a web page may have no-break spaces. */
  static String withPlainSpaces(String text) {
    return text.replace('\u00A0', ' ');
  }
}
