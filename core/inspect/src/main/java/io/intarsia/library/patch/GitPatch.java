package io.intarsia.library.patch;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Writes a file's differences in the format of {@code git diff}. */
final class GitPatch {
  private static final int PERMISSIONS = 0777;
  private static final String NOTHING = "/dev/null";
  private static final String NO_CONTENT = "0".repeat(40);
  private static final int DELETE = 0x7f;

  private GitPatch() {}

  /** The patch of a text file; a side is null where the file does not exist. */
  static FilePatch ofText(
      byte[] path,
      @Nullable DirectoryEntry a,
      Lines before,
      @Nullable DirectoryEntry b,
      Lines now) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Hunks hunks = new Hunks(before, now);
    write(out, "diff --git " + name("a/", path) + " " + name("b/", path) + "\n");
    String modeOnly = "";
    if (a == null && b != null) {
      write(out, "new file mode " + mode(b) + "\n");
    } else if (b == null && a != null) {
      write(out, "deleted file mode " + mode(a) + "\n");
    } else if (a != null && b != null) {
      if (mode(a).equals(mode(b))) {
        modeOnly = " " + mode(a);
      } else {
        write(out, "old mode " + mode(a) + "\nnew mode " + mode(b) + "\n");
      }
    }
    if (a == null || b == null || hunks.added() + hunks.removed() > 0) {
      write(
          out,
          "index "
              + (a == null ? NO_CONTENT : id(before))
              + ".."
              + (b == null ? NO_CONTENT : id(now))
              + modeOnly
              + "\n");
    }
    byte[] changes = hunks.write();
    if (changes.length > 0) {
      write(out, "--- " + (a == null ? NOTHING : named("a/", path)) + "\n");
      write(out, "+++ " + (b == null ? NOTHING : named("b/", path)) + "\n");
      out.writeBytes(changes);
    }
    return new FilePatch(path, true, hunks.added(), hunks.removed(), out.toByteArray());
  }

  /** A binary file. Its line is not patch syntax, so patch programs skip it. */
  static FilePatch ofBinary(byte[] path, boolean before, boolean now) {
    String line =
        "Binary files "
            + (before ? name("a/", path) : NOTHING)
            + " and "
            + (now ? name("b/", path) : NOTHING)
            + " differ\n";
    return new FilePatch(path, false, 0, 0, line.getBytes(StandardCharsets.ISO_8859_1));
  }

  static String mode(DirectoryEntry entry) {
    return entry.type() == FileType.SYMLINK
        ? "120000"
        : "100" + String.format("%03o", entry.mode() & PERMISSIONS);
  }

  /** The name that git gives a content. */
  private static String id(Lines text) {
    MessageDigest sha1 = MessageDigests.of("SHA-1");
    sha1.update(("blob " + text.bytes().length + "\0").getBytes(StandardCharsets.US_ASCII));
    return HexFormat.of().formatHex(sha1.digest(text.bytes()));
  }

  /** A name that a timestamp could follow. If it contains spaces, a tab terminates it. */
  private static String named(String side, byte[] path) {
    String name = name(side, path);
    return name.indexOf(' ') >= 0 && name.charAt(0) != '"' ? name + "\t" : name;
  }

  /** A path from the root on, in quotation marks if anything in it has to be escaped. */
  private static String name(String side, byte[] path) {
    StringBuilder name = new StringBuilder(side);
    boolean quoted = false;
    for (int i = path[0] == '/' ? 1 : 0; i < path.length; i++) {
      int c = path[i] & 0xff;
      if (c == '"' || c == '\\') {
        name.append('\\').append((char) c);
        quoted = true;
      } else if (c < ' ' || c >= DELETE) {
        name.append(String.format("\\%03o", c));
        quoted = true;
      } else {
        name.append((char) c);
      }
    }
    return quoted ? "\"" + name + "\"" : name.toString();
  }

  private static void write(ByteArrayOutputStream out, String text) {
    out.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
  }
}
