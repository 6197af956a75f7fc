package io.intarsia.maintain.edit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.mount.GuestPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** An account in the {@code /etc/passwd} of a mounted system. */
record GuestUser(int uid, int gid, String home) {
  static final String PASSWD = "/etc/passwd";

  private static final int MAX_BYTES = 16 << 20;
  private static final int FIELDS = 7;

  static GuestUser find(Path root, String name) throws IOException {
    for (String line : lines(file(root, PASSWD))) {
      String[] fields = line.split(":", -1);
      if (fields.length == FIELDS && fields[0].equals(name)) {
        try {
          return new GuestUser(
              Integer.parseUnsignedInt(fields[2]), Integer.parseUnsignedInt(fields[3]), fields[5]);
        } catch (NumberFormatException e) {
          throw new LibraryException("invalid entry for '" + name + "' in " + PASSWD, e);
        }
      }
    }
    throw new LibraryException(
        "the image has no user '"
            + name
            + "'; to create the user, add '--chroot -- useradd -m "
            + name
            + "'"
            + (GuestPath.file(root, "/etc/cloud/cloud.cfg") == null
                ? ""
                : ". cloud-init creates its default user only at the first boot"));
  }

  /** Whether the password starts with "!", which sshd without PAM takes as a locked account. */
  static boolean isLocked(Path root, String name) throws IOException {
    Path shadow = GuestPath.file(root, "/etc/shadow");
    return shadow != null && lines(shadow).stream().anyMatch(line -> line.startsWith(name + ":!"));
  }

  /** Resolves a regular file of the guest, which must exist. */
  static Path file(Path root, String path) throws LibraryException {
    Path file = GuestPath.file(root, path);
    if (file == null) {
      throw new LibraryException(path + " is missing from the image, or is not a regular file");
    }
    return file;
  }

  /** The lines of a file, one character per byte. */
  static List<String> lines(Path file) throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw new LibraryException(file.getFileName() + " in the image is larger than 16 MiB");
    }
    return new ArrayList<>(Files.readAllLines(file, ISO_8859_1));
  }

  /** Rewrites a file in place, which keeps its owner, mode and SELinux label. */
  static void write(Path file, List<String> lines) throws IOException {
    if (!lines.equals(lines(file))) {
      Files.write(file, lines, ISO_8859_1);
    }
  }
}
