package io.intarsia.maintain.rebase.rpm;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.rebase.accounts.Accounts;
import io.intarsia.maintain.rebase.accounts.RecordFile;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.Change;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.packages.rpm.RpmFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Plans what remains to be written after rpm has installed the rebuilt packages. */
final class RpmCorrections {
  private static final int PERMISSIONS = 07777;
  private static final int MAX_APPENDED_FILE_BYTES = 1 << 20;

  private final RpmSystem theirs;
  private final SystemFiles ours;
  private final RpmFiles files;
  private final Map<Long, String> users;
  private final Map<Long, String> groups;
  private final Map<String, Change> merged = new HashMap<>();
  private final List<Change.Removal> removals = new ArrayList<>();
  private final SortedMap<String, Change> changes = new TreeMap<>();
  private final SortedSet<String> incomplete = new TreeSet<>();

  RpmCorrections(RpmChoice choice, RpmFiles files, MergePlan merge) throws IOException {
    this.theirs = choice.theirs();
    this.ours = choice.ours().files();
    this.files = files;
    this.users = Accounts.names(theirs.files().read(Accounts.USERS));
    this.groups = Accounts.names(theirs.files().read(Accounts.GROUPS));
    merge.changes().forEach(change -> merged.put(change.path(), change));
  }

  /** Carries over what the base changed in the files of a package that was just installed. */
  void add(RpmArchive archive) throws IOException {
    Set<RpmFile> altered = archive.altered();
    for (RpmFile file : archive.pkg().files()) {
      String path = theirs.locate(file);
      if (file.isGhost() || RecordFile.of(path) != null) {
        continue;
      }
      DirectoryEntry their = theirs.files().stored(path);
      boolean isAltered = altered.contains(file);
      if (StateFile.isExcluded(path)) {
        if (isAltered && their == null && ours.find(path) == null && file.isRegular()) {
          removals.add(new Change.Removal(path));
        }
      } else if (file.isConfiguration() && files.isDeletedInImage(path)) {
        removals.add(new Change.Removal(path));
      } else if (file.isConfiguration() && files.isEditedInImage(path)) {
        keepEdited(file, path, isAltered);
      } else if (their == null || file.isDirectory() != (their.type() == FileType.DIRECTORY)) {
        if (!file.isDirectory()) {
          removals.add(new Change.Removal(path));
          if (ours.find(path) != null && !file.isConfiguration()) {
            incomplete.add(archive.pkg().name());
          }
        }
      } else if ((isAltered && !isGenerated(file, their)) || hasOtherAttributes(file, their)) {
        changes.put(path, new Change.Copy(path, their));
      }
    }
  }

  /** Whether scriptlets rewrite the file, as they do with a compiled SELinux policy. */
  private static boolean isGenerated(RpmFile file, DirectoryEntry their) {
    return their.type() == FileType.FILE
        && file.isRegular()
        && !file.isVerified()
        && !file.isConfiguration();
  }

  private boolean hasOtherAttributes(RpmFile file, DirectoryEntry their) {
    return !file.isSymbolicLink()
        && (!EntryDifference.unlabelled(their).isEmpty() // an ACL or capabilities
            || (file.mode() & PERMISSIONS) != (their.mode() & PERMISSIONS)
            || !file.user().equals(users.getOrDefault(their.uid(), file.user()))
            || !file.group().equals(groups.getOrDefault(their.gid(), file.group())));
  }

  /**
   * Without {@code noreplace}, rpm replaces an edited file with a new default. That must not
   * overrule the resolution of a conflict with the base's own edit.
   */
  private void keepEdited(RpmFile file, String path, boolean isAltered) throws IOException {
    DirectoryEntry our = ours.stored(path);
    if (isAltered && !file.isNoReplace() && our != null) {
      changes.put(path, merged.getOrDefault(path, new Change.Copy(path, our)));
    }
  }

  /**
   * The merge copies files that scriptlets wrote in the base, and the same scriptlets then run in
   * the image. Takes back what they thereby appended for a second time.
   */
  void undoRepeatedAppends(ImageFiles root) throws IOException {
    for (Change change : merged.values()) {
      if (change instanceof Change.Copy(String path, DirectoryEntry entry)
          && entry.type() == FileType.FILE
          && entry.size() < MAX_APPENDED_FILE_BYTES
          && theirs.files().linked(path) == null) {
        String now = read(root, path);
        String copied = now.length() > entry.size() ? theirs.files().read(path) : "";
        if (repeatsPartOf(copied, now)) {
          changes.putIfAbsent(path, change);
        }
      } else if (change instanceof Change.Write write
          && repeatsPartOf(write.text(), read(root, write.path()))) {
        changes.putIfAbsent(write.path(), change);
      }
    }
  }

  private static boolean repeatsPartOf(String written, String now) {
    return now.length() > written.length()
        && now.startsWith(written)
        && written.contains(now.substring(written.length()));
  }

  /** A small regular file of the mounted system; empty for anything else. */
  private static String read(ImageFiles root, String path) throws IOException {
    return Objects.requireNonNullElse(root.read(path, 2 * MAX_APPENDED_FILE_BYTES), "");
  }

  MergePlan plan() {
    return new MergePlan(removals, List.copyOf(changes.values()), List.of());
  }

  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (!incomplete.isEmpty()) {
      warnings.add(
          "these packages are incomplete because the base image lacks some of their files; reinstall them to restore the files: "
              + String.join(", ", incomplete));
    }
    return warnings;
  }
}
