package io.intarsia.maintain.edit;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.agent.RawText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** An account in the {@code /etc/passwd} of a mounted system. */
record GuestUser(int uid, int gid, String home) {
  static final String PASSWD = "/etc/passwd";

  private static final int MAX_BYTES = 16 << 20;
  private static final int FIELDS = 7;

  static GuestUser find(ImageFiles root, String name) throws IOException {
    for (String line : lines(root, PASSWD)) {
      String[] fields = line.split(":", -1);
      if (fields.length == FIELDS && fields[0].equals(RawText.encode(name))) {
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
            + (!root.isFile("/etc/cloud/cloud.cfg")
                ? ""
                : ". cloud-init creates its default user only at the first boot"));
  }

  /** Whether the password starts with "!", which sshd without PAM takes as a locked account. */
  static boolean isLocked(ImageFiles root, String name) throws IOException {
    return root.isFile("/etc/shadow")
        && lines(root, "/etc/shadow").stream().anyMatch(line -> line.startsWith(name + ":!"));
  }

  /** The lines of a regular file, which must exist, as {@link RawText}. */
  static List<String> lines(ImageFiles root, String path) throws IOException {
    String text = root.read(path, MAX_BYTES);
    if (text == null) {
      throw new LibraryException(
          RawText.decode(path)
              + (root.isFile(path)
                  ? " in the image is larger than 16 MiB"
                  : " is missing from the image, or is not a regular file"));
    }
    return new ArrayList<>(text.lines().toList());
  }

  /** Rewrites a file in place, which keeps its owner, mode and SELinux label. */
  static void write(ImageFiles root, String path, List<String> lines) throws IOException {
    if (!lines.equals(lines(root, path))) {
      root.write(path, String.join("\n", lines) + "\n", 0600);
    }
  }
}
