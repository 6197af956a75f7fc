package io.intarsia.maintain.rebase.merge;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Splits a merge around the package upgrade. If the base has moved files that the image changed, a
 * package's script has probably migrated them. That script must find the image's files in their old
 * place and nothing in the new one, or it would take the base's data for the image's.
 *
 * @param before what is merged before the upgrade
 * @param after the old and new places of the moved files, which are merged around the script's work
 */
public record Migrations(MergePlan before, MergePlan after) {
  /** The data directory of one application, in which a migration may also convert files. */
  private static final Pattern APPLICATION_DATA =
      Pattern.compile("(?!/var/lib/dpkg)/(opt|srv|var/[^/]+)/.+", Pattern.DOTALL);

  public static Migrations of(
      MergePlan plan, SystemFiles common, SystemFiles ours, SystemFiles theirs) throws IOException {
    Set<String> sources = sources(plan, common, ours, theirs);
    Set<String> directories = new HashSet<>();
    Set<ContentId> contents = new HashSet<>();
    for (String source : sources) {
      if (APPLICATION_DATA.matcher(parent(source)).matches()) {
        directories.add(parent(source));
      }
      addContents(common, source, contents, 0);
    }
    Set<String> targets = new HashSet<>();
    for (Change change : sources.isEmpty() ? List.<Change>of() : plan.changes()) {
      if (change instanceof Change.Copy(String path, DirectoryEntry entry)
          && ours.find(path) == null) {
        String added = topmostMissing(ours, path);
        if (directories.contains(parent(added))
            || (hasContent(entry) && contents.contains(entry.content()))) {
          targets.add(added);
        }
      }
    }
    if (targets.isEmpty()) {
      sources.clear(); // nothing has moved, so scripts should not see what the base deleted
    }
    return new Migrations(part(plan, sources, targets, false), part(plan, sources, targets, true));
  }

  /** The files and directories that the base removed and the image changed. */
  private static Set<String> sources(
      MergePlan plan, SystemFiles common, SystemFiles ours, SystemFiles theirs) throws IOException {
    Set<String> removed = new TreeSet<>();
    for (String path :
        Stream.concat(
                plan.removals().stream().map(Change::path),
                plan.conflicts().stream().map(PathConflict::path))
            .toList()) {
      if (theirs.find(path) == null) {
        removed.add(topmostMissing(theirs, path));
      }
    }
    Set<String> changed = new HashSet<>();
    for (String path : removed) {
      if (!SystemFiles.isSameBelow(path, common, ours, 0)) {
        changed.add(path);
      }
    }
    return changed;
  }

  private static void addContents(SystemFiles files, String path, Set<ContentId> to, int depth)
      throws IOException {
    DirectoryEntry entry = files.stored(path);
    if (entry != null && hasContent(entry)) {
      to.add(entry.content());
    } else if (depth < SystemFiles.MAX_DEPTH) {
      for (String name : files.children(path).keySet()) {
        addContents(files, path + "/" + name, to, depth + 1);
      }
    }
  }

  private static boolean hasContent(DirectoryEntry entry) {
    return entry.type() == FileType.FILE && entry.size() > 0;
  }

  private static String topmostMissing(SystemFiles files, String path) throws IOException {
    String top = path;
    while (files.find(parent(top)) == null) {
      top = parent(top);
    }
    return top;
  }

  private static MergePlan part(
      MergePlan plan, Set<String> sources, Set<String> targets, boolean moved) {
    return new MergePlan(
        plan.removals().stream().filter(each -> isWithin(each.path(), sources) == moved).toList(),
        plan.changes().stream().filter(each -> isWithin(each.path(), targets) == moved).toList(),
        List.of());
  }

  private static boolean isWithin(String path, Set<String> roots) {
    for (String each = path; !each.isEmpty(); each = parent(each)) {
      if (roots.contains(each)) {
        return true;
      }
    }
    return false;
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }
}
