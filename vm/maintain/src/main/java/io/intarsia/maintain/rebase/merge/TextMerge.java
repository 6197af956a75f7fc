package io.intarsia.maintain.rebase.merge;

import static io.intarsia.library.compare.EntryDifference.haveSamePermissions;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.accounts.RecordFile;
import io.intarsia.maintain.rebase.files.BootFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.text.Diff3;
import io.intarsia.maintain.rebase.text.SettingsMerge;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Merges the conflicting text files in which the two sides changed separate lines. Single use. */
public final class TextMerge {
  private static final int MAX_FILE_BYTES = 1 << 20;

  /** The plan keeps the merged files in memory. */
  private static final int MAX_TOTAL_BYTES = 64 << 20;

  private static final Pattern BINARY = Pattern.compile("[\\x00-\\x06\\x0e-\\x19\\x1c-\\x1f]");

  /** Programs' state and lists of installed packages, whose lines depend on each other. */
  private static final Pattern STATE =
      Pattern.compile(
          "/var/(lib|db)/.*|(/usr)?/lib/(apk|opkg|sysimage)/.*"
              + "|.*(\\.(dist|egg)-info|/node_modules)/.*|.*(\\.lock|-lock\\.(json|yaml))",
          Pattern.DOTALL);

  private final ThreeTrees trees;
  private final List<byte[]> merged = new ArrayList<>();
  private long totalBytes;

  private record TextFile(DirectoryEntry entry, String text) {}

  public TextMerge(ThreeTrees trees) {
    this.trees = trees;
  }

  /** The paths that {@link #resolve} merged. */
  public List<byte[]> merged() {
    return merged;
  }

  public MergePlan resolve(MergePlan plan) throws IOException {
    SortedMap<String, Change> changes = new TreeMap<>();
    plan.changes().forEach(change -> changes.put(change.path(), change));
    List<PathConflict> conflicts = new ArrayList<>();
    for (PathConflict conflict : plan.conflicts()) {
      String path = conflict.path();
      Change.Write write = hasOwnRules(path) || totalBytes > MAX_TOTAL_BYTES ? null : merge(path);
      if (write == null) {
        conflicts.add(conflict);
      } else {
        changes.put(path, write);
        merged.add(SystemFiles.bytes(path));
        totalBytes += write.text().length();
      }
    }
    return new MergePlan(plan.removals(), List.copyOf(changes.values()), conflicts);
  }

  /** A conflict that was found by key, such as two mounts on one directory, must stand. */
  private static boolean hasOwnRules(String path) {
    return RecordFile.of(path) != null
        || SettingsMerge.handles(path)
        || BootFile.of(path) != null
        || STATE.matcher(path).matches();
  }

  private Change.@Nullable Write merge(String path) throws IOException {
    TextFile before = read(trees.commonFiles(), path);
    TextFile our = read(trees.ourFiles(), path);
    TextFile their = read(trees.theirFiles(), path);
    if (before == null || our == null || their == null) {
      return null;
    }
    DirectoryEntry attributes = attributes(before.entry(), our.entry(), their.entry());
    String text = Diff3.merge(before.text(), our.text(), their.text());
    if (attributes == null || text == null) {
      return null;
    }
    // A cache of either side's file, such as Python's byte code, must appear out of date.
    long newest = Math.max(our.entry().mtimeSeconds(), their.entry().mtimeSeconds());
    return new Change.Write(path, attributes.withMtime(newest + 1), text);
  }

  /** They go together, because one side's mode with the other's group could widen access. */
  private static @Nullable DirectoryEntry attributes(
      DirectoryEntry before, DirectoryEntry our, DirectoryEntry their) {
    if (haveSamePermissions(before, their) || haveSamePermissions(our, their)) {
      return our;
    }
    return haveSamePermissions(before, our) ? their : null;
  }

  /** Returns null unless the path is a small text file with one name. */
  private static @Nullable TextFile read(SystemFiles files, String path) throws IOException {
    DirectoryEntry entry = files.stored(path);
    if (entry == null
        || entry.type() != FileType.FILE
        || entry.size() > MAX_FILE_BYTES
        || files.linked(path) != null) {
      return null;
    }
    String text = files.read(path);
    return BINARY.matcher(text).find() ? null : new TextFile(entry, text);
  }
}
