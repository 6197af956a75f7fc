package io.intarsia.maintain.rebase.dpkg;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.PackageFiles;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files that the merge leaves to dpkg: those of packages whose build or location differs. */
final class DpkgFiles implements PackageFiles {
  private final SystemFiles ours;
  private final SystemFiles theirs;

  /** Every packaged file, and whether it is left to dpkg. */
  private final Map<String, Boolean> managedByDpkg = new HashMap<>();

  /** The MD5, as shipped, of the conffiles of packages to be upgraded. */
  private final Map<String, String> ourDefaults = new HashMap<>();

  private final Map<String, String> theirDefaults = new HashMap<>();

  /** The base's defaults for the packages of which the image keeps another build. */
  private final Map<String, String> skippedDefaults = new HashMap<>();

  DpkgFiles(PackageChoice choice, SystemFiles ours, SystemFiles theirs) throws IOException {
    this.ours = ours;
    this.theirs = theirs;
    for (String key : choice.all()) {
      Collection<String> our = paths(choice.ours(), key);
      Collection<String> their = paths(choice.theirs(), key);
      boolean isSame = choice.isSame(key);
      Set<String> shared = new HashSet<>(isSame ? our : Set.of());
      shared.retainAll(their);
      if (isSame && !choice.isInherited(key)) {
        for (String path : our) {
          if (ours.find(path) == null) {
            shared.remove(path); // the image's dpkg excluded it from this version
          }
        }
      }
      put(our, shared);
      put(their, shared);
      if (!isSame) {
        put(paths(choice.common(), key), Set.of());
      }
      if (choice.isReplaced(key)) {
        defaults(choice.ours().installed(key), ours, ourDefaults);
        defaults(choice.theirs().installed(key), theirs, theirDefaults);
      } else if (!isSame && choice.ours().installed(key) != null) {
        defaults(choice.theirs().installed(key), theirs, skippedDefaults);
      }
    }
  }

  private static Collection<String> paths(DpkgDatabase database, String key) throws IOException {
    DpkgPackage installed = database.installed(key);
    return installed == null ? Set.of() : database.fileLocations(installed).values();
  }

  private void put(Collection<String> paths, Set<String> shared) {
    for (String path : paths) {
      managedByDpkg.merge(path, !shared.contains(path), Boolean::logicalOr);
    }
  }

  private static void defaults(
      @Nullable DpkgPackage of, SystemFiles files, Map<String, String> sums) throws IOException {
    if (of != null) {
      for (Map.Entry<String, String> file : of.conffiles().entrySet()) {
        sums.put(files.resolveParent(file.getKey()), file.getValue());
      }
    }
  }

  @Override
  public boolean has(String path) {
    return managedByDpkg.containsKey(path);
  }

  @Override
  public Choice choose(
      String path,
      @Nullable DirectoryEntry before,
      @Nullable DirectoryEntry our,
      @Nullable DirectoryEntry their)
      throws IOException {
    if (!managedByDpkg.getOrDefault(path, false)) {
      return Choice.MERGE;
    }
    String skippedDefault = skippedDefaults.get(path);
    if (skippedDefault != null && our != null && their != null) {
      // No upgrade will bring the base's own edits.
      return md5(theirs.read(path)).equals(skippedDefault) ? Choice.LEAVE : Choice.MERGE;
    }
    String ourDefault = ourDefaults.get(path);
    if (ourDefault == null || our == null) {
      return Choice.LEAVE; // also if the administrator removed it
    }
    if (our.type() == FileType.FILE && md5(ours.read(path)).equals(ourDefault)) {
      // A file that the new version no longer ships must stay if a pin keeps the old version.
      return their == null && theirDefaults.containsKey(path) ? Choice.THEIRS : Choice.LEAVE;
    }
    if (their == null || (before != null && EntryDifference.equalsIgnoringTimes(before, their))) {
      return Choice.LEAVE;
    }
    boolean isDefault =
        ourDefault.equals(theirDefaults.get(path)) && md5(theirs.read(path)).equals(ourDefault);
    if (EntryDifference.equalsIgnoringTimes(before, our)) {
      return Choice.THEIRS; // the edit was the old base's
    }
    return isDefault ? Choice.LEAVE : Choice.CONFLICT;
  }

  static String md5(String text) {
    byte[] sum = MessageDigests.of("MD5").digest(SystemFiles.bytes(text));
    return HexFormat.of().formatHex(sum);
  }
}
