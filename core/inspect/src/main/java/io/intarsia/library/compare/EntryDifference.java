package io.intarsia.library.compare;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.library.manifest.DirectoryEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The differences between two entries with the same path. */
public final class EntryDifference {
  private static final byte[] LABEL = "security.selinux".getBytes(StandardCharsets.US_ASCII);

  private EntryDifference() {}

  /**
   * Whether both are missing, or they are equal apart from timestamps and descendants. A file that
   * has yet to get its SELinux label equals one that has it.
   */
  public static boolean equalsIgnoringTimes(
      @Nullable DirectoryEntry a, @Nullable DirectoryEntry b) {
    if (a == null || b == null) {
      return a == null && b == null;
    }
    List<String> changed = between(a, b);
    changed.remove("mtime");
    if (sameXattrs(unlabelled(a), b.xattrs()) || sameXattrs(a.xattrs(), unlabelled(b))) {
      changed.remove("xattrs");
    }
    return changed.isEmpty();
  }

  /** Whether both have the same type, and the same content or link target. */
  public static boolean haveSameContent(DirectoryEntry a, DirectoryEntry b) {
    return a.type() == b.type() && !contentDiffers(a, b) && Arrays.equals(a.target(), b.target());
  }

  /** Whether both have the same mode, owner and extended attributes, apart from SELinux labels. */
  public static boolean haveSamePermissions(DirectoryEntry a, DirectoryEntry b) {
    return a.mode() == b.mode()
        && a.uid() == b.uid()
        && a.gid() == b.gid()
        && sameXattrs(unlabelled(a), unlabelled(b));
  }

  /** The extended attributes without the SELinux label. */
  public static List<Xattr> unlabelled(DirectoryEntry entry) {
    return entry.xattrs().stream().filter(each -> !Arrays.equals(each.name(), LABEL)).toList();
  }

  /** The names of {@link Comparison.Modified#changed}. */
  static List<String> between(DirectoryEntry a, DirectoryEntry b) {
    List<String> changed = new ArrayList<>();
    if (a.type() != b.type()) {
      changed.add("type");
    } else {
      addIf(changed, "content", contentDiffers(a, b));
      addIf(changed, "target", !Arrays.equals(a.target(), b.target()));
      addIf(
          changed,
          "device",
          a.deviceMajor() != b.deviceMajor() || a.deviceMinor() != b.deviceMinor());
    }
    addIf(changed, "mode", a.mode() != b.mode());
    addIf(changed, "owner", a.uid() != b.uid() || a.gid() != b.gid());
    addIf(
        changed, "mtime", a.mtimeSeconds() != b.mtimeSeconds() || a.mtimeNanos() != b.mtimeNanos());
    addIf(changed, "xattrs", !sameXattrs(a.xattrs(), b.xattrs()));
    return changed;
  }

  private static boolean contentDiffers(DirectoryEntry a, DirectoryEntry b) {
    return a.type() == FileType.FILE && (a.size() != b.size() || !a.content().equals(b.content()));
  }

  private static boolean sameXattrs(List<Xattr> a, List<Xattr> b) {
    if (a.size() != b.size()) {
      return false;
    }
    for (int i = 0; i < a.size(); i++) {
      if (!Arrays.equals(a.get(i).name(), b.get(i).name())
          || !Arrays.equals(a.get(i).value(), b.get(i).value())) {
        return false;
      }
    }
    return true;
  }

  private static void addIf(List<String> changed, String what, boolean differs) {
    if (differs) {
      changed.add(what);
    }
  }
}
