package io.intarsia.maintain.rebase.merge;

import static io.intarsia.library.compare.EntryDifference.haveSameContent;
import static io.intarsia.library.compare.EntryDifference.haveSamePermissions;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.maintain.rebase.accounts.RecordFile;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the image's own changes that the package manager or a package's script has undone. */
public final class LostChanges {
  private static final int MAX_NAMES = 50;
  private static final List<String> SAVED_SUFFIXES =
      List.of(".rpmsave", ".rpmorig", ".dpkg-old", ".dpkg-bak");

  /** Here, the files that scripts delete are generated ones, such as an initramfs. */
  private static final Pattern GENERATED =
      Pattern.compile("/(boot|efi|lib|usr(?!/local/))/.*", Pattern.DOTALL);

  private final SystemFiles common;
  private final SystemFiles ours;
  private final SystemFiles result;
  private final PackageFiles packages;
  private final Set<String> merged = new HashSet<>();
  private final List<String> saved = new ArrayList<>();
  private final List<String> overwritten = new ArrayList<>();
  private final List<String> deleted = new ArrayList<>();
  private final List<String> reset = new ArrayList<>();

  private LostChanges(ThreeTrees trees, SystemFiles result, PackageFiles packages) {
    this.common = trees.commonFiles();
    this.ours = trees.ourFiles();
    this.result = result;
    this.packages = packages;
  }

  /** Compares the image with the result. The paths that the merge changed are left out. */
  public static List<String> warnings(
      ThreeTrees trees, SystemFiles result, PackageFiles packages, MergePlan plan)
      throws IOException {
    LostChanges lost = new LostChanges(trees, result, packages);
    lost.merged.addAll(plan.paths());
    lost.visitDirectory("", 0);
    List<String> warnings = new ArrayList<>();
    warn(
        warnings,
        "the upgrade replaced or removed modified configuration files, and saved the image's copies as",
        lost.saved);
    warn(
        warnings,
        "the upgrade overwrote these files, which the image had added or changed; the previous version has them",
        lost.overwritten);
    warn(
        warnings,
        "the upgrade moved or deleted these files, which the image had added or changed; the previous version has them",
        lost.deleted);
    warn(
        warnings,
        "the upgrade reset the mode, owner, ACL or capabilities that the image had given these files",
        lost.reset);
    return warnings;
  }

  private void visitDirectory(String directory, int depth) throws IOException {
    for (String name : ours.children(directory).keySet()) {
      String path = directory + "/" + name;
      DirectoryEntry our = ours.stored(path);
      if (our == null || StateFile.isExcluded(path) || StateFile.isCache(path)) {
        continue;
      }
      DirectoryEntry before = common.stored(path);
      if (!merged.contains(path) && RecordFile.of(path) == null) {
        compare(path, before, our);
      }
      if (our.type() == FileType.DIRECTORY
          && depth < SystemFiles.MAX_DEPTH
          && !isUnchangedBelow(path, before, our)) {
        visitDirectory(path, depth + 1);
      }
    }
  }

  private boolean isUnchangedBelow(
      String path, @Nullable DirectoryEntry before, DirectoryEntry our) {
    return before != null
        && before.type() == FileType.DIRECTORY
        && our.requireDirectory().equals(before.requireDirectory())
        && ours.hasNoMountsBelow(path);
  }

  private void compare(String path, @Nullable DirectoryEntry before, DirectoryEntry our)
      throws IOException {
    boolean hasOwnContent = before == null || !haveSameContent(before, our);
    boolean hasOwnPermissions = before != null && !haveSamePermissions(before, our);
    if (!hasOwnContent && !hasOwnPermissions) {
      return;
    }
    String location = result.resolveParent(path);
    DirectoryEntry now = result.stored(location);
    if (hasOwnContent
        && our.type() != FileType.DIRECTORY
        && (now == null || !haveSameContent(our, now))
        && !packages.isFromPackageManager(path)) {
      contentLost(path, location, our, now == null);
    } else if (hasOwnPermissions
        && now != null
        && now.type() == our.type()
        && !haveSamePermissions(our, now)) {
      reset.add(path);
    }
  }

  private void contentLost(String path, String location, DirectoryEntry our, boolean isGone)
      throws IOException {
    for (String suffix : SAVED_SUFFIXES) {
      DirectoryEntry copy = result.stored(location + suffix);
      if (copy != null && haveSameContent(our, copy)) {
        saved.add(location + suffix);
        return;
      }
    }
    if (packages.isUnpacked(path)) {
      (isGone ? deleted : overwritten).add(path);
    } else if (isGone && our.type() == FileType.FILE && !GENERATED.matcher(path).matches()) {
      deleted.add(path);
    }
  }

  private static void warn(List<String> warnings, String text, List<String> paths) {
    if (!paths.isEmpty()) {
      String names =
          paths.stream()
              .limit(MAX_NAMES)
              .map(path -> NameBytes.decode(SystemFiles.bytes(path)))
              .collect(Collectors.joining(", "));
      int more = paths.size() - MAX_NAMES;
      warnings.add(
          text + ": " + names + (more > 0 ? " and " + more + " more; see 'intarsia compare'" : ""));
    }
  }
}
