package io.intarsia.maintain.rebase.boot;

import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.Change;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The input with which {@code pam-auth-update} combines the PAM profiles of both sides. It keeps
 * the edits in the files that it finds, so each comes from the side that has edited it.
 *
 * @param files to be written before it runs
 * @param profiles whether each is to be enabled
 */
record PamMerge(List<Change> files, SortedMap<String, Boolean> profiles) {
  private static final List<String> TYPES =
      List.of("account", "auth", "password", "session", "session-noninteractive");
  private static final String SEEN = PamStack.STATE + "seen";

  /** Null if the tool would lose a change of either side. */
  static @Nullable PamMerge of(ThreeTrees trees) throws IOException {
    SortedMap<String, Boolean> profiles = mergeProfiles(trees);
    DirectoryEntry seen = trees.ourFiles().stored(SEEN);
    if (profiles == null || seen == null) {
      return null;
    }
    List<Change> files = new ArrayList<>();
    files.add(new Change.Write(SEEN, seen, String.join("\n", profiles.keySet()) + "\n"));
    for (String type : TYPES) {
      SystemFiles side = editingSide(trees, type);
      for (String path : List.of(PamStack.path(type), PamStack.STATE + type)) {
        DirectoryEntry before = trees.commonFiles().stored(path);
        DirectoryEntry our = trees.ourFiles().stored(path);
        DirectoryEntry their = trees.theirFiles().stored(path);
        if (side == null || before == null || our == null || their == null) {
          return null;
        }
        if (!EntryDifference.haveSamePermissions(before, our)
            || !EntryDifference.haveSamePermissions(before, their)) {
          return null;
        }
        files.add(new Change.Write(path, our, side.read(path)));
      }
    }
    return new PamMerge(files, profiles);
  }

  private static @Nullable SystemFiles editingSide(ThreeTrees trees, String type)
      throws IOException {
    List<String> before = PamStack.of(trees.commonFiles(), type).edits();
    List<String> our = PamStack.of(trees.ourFiles(), type).edits();
    List<String> their = PamStack.of(trees.theirFiles(), type).edits();
    if (our == null || their == null) {
      return null;
    }
    if (their.equals(before) || their.equals(our)) {
      return trees.ourFiles();
    }
    return our.equals(before) ? trees.theirFiles() : null;
  }

  private static @Nullable SortedMap<String, Boolean> mergeProfiles(ThreeTrees trees)
      throws IOException {
    Map<String, Boolean> before = profiles(trees.commonFiles());
    Map<String, Boolean> our = profiles(trees.ourFiles());
    SortedMap<String, Boolean> merged = new TreeMap<>(our);
    for (Map.Entry<String, Boolean> their : profiles(trees.theirFiles()).entrySet()) {
      String name = their.getKey();
      Boolean choice = their.getValue();
      if (!before.containsKey(name) && !choice.equals(our.getOrDefault(name, choice))) {
        return null;
      }
      if (!choice.equals(before.get(name))) {
        merged.put(name, choice);
      }
    }
    return merged.keySet().stream().allMatch(name -> name.matches("\\w[\\w.+-]*")) ? merged : null;
  }

  private static Map<String, Boolean> profiles(SystemFiles files) throws IOException {
    Map<String, Boolean> profiles = new TreeMap<>();
    files.read(SEEN).lines().forEach(name -> profiles.put(name, false));
    for (String type : TYPES) {
      PamStack.of(files, type).profiles().forEach(name -> profiles.put(name, true));
    }
    return profiles;
  }

  /** The command for {@code generate.sh}. */
  String task() {
    StringBuilder enabled = new StringBuilder("pam --enable");
    StringBuilder disabled = new StringBuilder(" --remove");
    profiles.forEach(
        (name, isEnabled) -> (isEnabled ? enabled : disabled).append(" ").append(name));
    return enabled.append(disabled).toString();
  }
}
