package io.intarsia.library.edited;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.view.MountedPath;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares a version with its parent. What exceeds its limits counts as edited in whole. */
final class EditFinder {
  private static final Pattern IGNORED =
      Pattern.compile(
          "/(dev|proc|sys|run|tmp|boot|efi|var/(lib|log|cache|tmp|backups))"
              + "|/etc/(\\.git|alternatives|ssl/certs|g?shadow-?|group-?|passwd-)");
  private static final Pattern PROGRAMS =
      Pattern.compile("/(lib[^/]*|usr/(?!(local|s?bin)(/|$))[^/]+)(/.*)?", Pattern.DOTALL);
  private static final byte[] CAPABILITIES = "security.capability".getBytes(ISO_8859_1);
  private static final String SETTINGS = "/etc";
  private static final int MAX_ENTRIES = 50_000;
  private static final int MAX_TEXTS = 500;
  private static final int MAX_DEPTH = 32;

  private final LinuxTree before;
  private final LinuxTree after;
  private final @Nullable PackageRun packages;
  private final Map<String, FileEdit> edits = new HashMap<>();
  private final Set<String> withoutCapabilities = new HashSet<>();
  private int entries;
  private int texts;

  private EditFinder(LinuxTree before, LinuxTree after) throws IOException {
    this.before = before;
    this.after = after;
    this.packages = PackageRun.between(before, after);
  }

  static EditedFiles between(LinuxTree before, LinuxTree after) throws IOException {
    EditFinder finder = new EditFinder(before, after);
    MountedPath root = Objects.requireNonNull(after.find("/"));
    // It comes first, so that other directories cannot use up the limits.
    finder.compare(SETTINGS, before.find(SETTINGS), after.find(SETTINGS), root.entry(), 1);
    finder.compareBelow("", before.find("/"), root, root.entry(), 0);
    return new EditedFiles(finder.edits, finder.withoutCapabilities);
  }

  /** There, only the loss of capabilities is recorded. */
  static boolean belongsToPrograms(String path) {
    return PROGRAMS.matcher(path).matches();
  }

  private void compareBelow(
      String path,
      @Nullable MountedPath old,
      @Nullable MountedPath now,
      DirectoryEntry nearest,
      int depth)
      throws IOException {
    DirectoryCursor one = before.list(old);
    DirectoryCursor two = after.list(now);
    while (one.peek() != null || two.peek() != null) {
      if (++entries > (depth == 0 ? 2 * MAX_ENTRIES : MAX_ENTRIES) || depth > MAX_DEPTH) {
        if (!belongsToPrograms(path)) {
          edits.put(path, FileEdit.WHOLE);
        }
        return;
      }
      DirectoryEntry a = one.peek();
      DirectoryEntry b = two.peek();
      int order = a == null ? 1 : b == null ? -1 : Arrays.compareUnsigned(a.name(), b.name());
      byte[] name = Objects.requireNonNull(order < 0 ? a : b).name();
      String child = path + "/" + new String(name, ISO_8859_1);
      MountedPath from = order > 0 ? null : next(old, one);
      MountedPath to = order < 0 ? null : next(now, two);
      if (!child.equals(SETTINGS)) {
        compare(child, from, to, nearest, depth + 1);
      }
    }
  }

  private static MountedPath next(@Nullable MountedPath directory, DirectoryCursor cursor)
      throws IOException {
    return Objects.requireNonNull(directory).child(Objects.requireNonNull(cursor.next()));
  }

  /**
   * @param nearest the nearest directory above the path that still exists
   */
  private void compare(
      String path,
      @Nullable MountedPath old,
      @Nullable MountedPath now,
      DirectoryEntry nearest,
      int depth)
      throws IOException {
    DirectoryEntry a = old == null ? null : old.entry();
    DirectoryEntry b = now == null ? null : now.entry();
    boolean isProgram = belongsToPrograms(path);
    if (IGNORED.matcher(path).matches()
        || (isProgram && (packages != null || a == null || b == null))) {
      return;
    }
    if (!Objects.equals(a == null ? null : a.directory(), b == null ? null : b.directory())
        || (now != null && isDirectory(b) && now.involvesMounts())) {
      compareBelow(path, old, now, b == null ? nearest : b, depth);
    }
    if (a != null && b != null && hasSameContent(a, b)) {
      if (hasCapabilities(a) && !hasCapabilities(b)) {
        withoutCapabilities.add(path);
      }
    } else if (!isProgram
        && !isDirectory(b == null ? a : b)
        && (packages == null || !packages.hasWritten(path, b == null ? nearest : b))) {
      FileEdit edit = b == null ? FileEdit.DELETED : edit(path, a, b);
      if (!edit.isEmpty()) {
        edits.put(path, edit);
      }
    }
  }

  private FileEdit edit(String path, @Nullable DirectoryEntry old, DirectoryEntry now)
      throws IOException {
    if ((old == null && !path.startsWith(SETTINGS + "/")) || ++texts > MAX_TEXTS) {
      return FileEdit.WHOLE;
    }
    String from = old == null ? "" : before.text(old);
    String to = after.text(now);
    if (from == null || to == null) {
      return FileEdit.WHOLE;
    }
    FileEdit edit =
        path.equals(LineCounts.USERS)
            ? FileEdit.between(from.replaceAll(":.*", ""), to.replaceAll(":.*", ""))
            : FileEdit.between(from, to);
    return old == null && edit.isEmpty() ? FileEdit.WHOLE : edit;
  }

  private static boolean isDirectory(@Nullable DirectoryEntry entry) {
    return entry != null && entry.type() == FileType.DIRECTORY;
  }

  private static boolean hasSameContent(DirectoryEntry a, DirectoryEntry b) {
    return a.type() == b.type()
        && a.content().equals(b.content())
        && Arrays.equals(a.target(), b.target());
  }

  private static boolean hasCapabilities(DirectoryEntry entry) {
    return entry.xattrs().stream().anyMatch(each -> Arrays.equals(each.name(), CAPABILITIES));
  }
}
