package io.intarsia.bytes.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An entry of the kernel's mount table, as proc_pid_mountinfo(5) describes it. Reading the table
 * accesses none of the mounts. In names, bytes that are not valid UTF-8 become U+FFFD.
 *
 * @param device as {@code MAJOR:MINOR}
 * @param isShared whether mount events propagate to other namespaces
 * @param source may be empty
 * @param isFileSystemReadOnly whether the file system itself is read-only, not just this mount
 */
public record MountInfo(
    String device,
    String mountPoint,
    boolean isShared,
    String type,
    String source,
    boolean isFileSystemReadOnly) {
  /** The table of this process. */
  public static final Path TABLE = Path.of("/proc/self/mountinfo");

  private static final int DEVICE = 2;
  private static final int MOUNT_POINT = 4;
  private static final int FIRST_OPTIONAL = 6;
  private static final int ESCAPE_LENGTH = 4;

  /** The mounts of this process, oldest first. */
  public static List<MountInfo> list() throws IOException {
    return read(TABLE);
  }

  /** Reads the table of any process. Incomplete lines are skipped. */
  public static List<MountInfo> read(Path table) throws IOException {
    List<MountInfo> mounts = new ArrayList<>();
    String text = new String(Files.readAllBytes(table), StandardCharsets.UTF_8);
    for (String line : text.split("\n", -1)) { // a carriage return is part of a name
      List<String> fields = List.of(line.split(" ", -1));
      int separator = fields.indexOf("-");
      if (separator >= FIRST_OPTIONAL && separator + 3 < fields.size()) {
        mounts.add(
            new MountInfo(
                fields.get(DEVICE),
                unescape(fields.get(MOUNT_POINT)),
                hasPeerGroup(fields.subList(FIRST_OPTIONAL, separator)),
                unescape(fields.get(separator + 1)),
                unescape(fields.get(separator + 2)),
                fields.get(separator + 3).startsWith("ro")));
      }
    }
    return mounts;
  }

  private static boolean hasPeerGroup(List<String> optionalFields) {
    for (String field : optionalFields) {
      if (field.startsWith("shared:")) {
        return true;
      }
    }
    return false;
  }

  /** Decodes octal escapes, which the kernel uses only for ASCII characters. */
  private static String unescape(String field) {
    StringBuilder text = new StringBuilder(field);
    for (int at = text.indexOf("\\"); at >= 0; at = text.indexOf("\\", at + 1)) {
      int end = Math.min(at + ESCAPE_LENGTH, text.length());
      String digits = text.substring(at + 1, end);
      if (digits.matches("[01][0-7][0-7]")) {
        text.replace(at, end, Character.toString(Integer.parseInt(digits, 8)));
      }
    }
    return text.toString();
  }
}
