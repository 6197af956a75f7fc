package io.intarsia.maintain.rebase.boot;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.rebase.files.BootFile;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.merge.Change;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.PathConflict;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Takes the generated files out of a merge. {@link BootUpdate} brings them up to date once the
 * packages are installed.
 */
public final class GeneratedFiles {
  private static final Pattern OWN_PROGRAM = Pattern.compile("(?i).*/(grub|shim|mm|fb|boot)[^/]*");

  private final ThreeTrees trees;
  private final Kernels kernels;
  private final Set<StateFile> caches = EnumSet.noneOf(StateFile.class);
  private final Set<String> changedByBoth = new HashSet<>();

  private @Nullable PamMerge pam;

  public GeneratedFiles(ThreeTrees trees) throws IOException {
    this.trees = trees;
    this.kernels = Kernels.of(trees.commonFiles(), trees.ourFiles(), trees.theirFiles());
  }

  Kernels kernels() {
    return kernels;
  }

  /** The caches that {@link #withoutFalseConflicts} found to be changed on both sides. */
  Set<StateFile> caches() {
    return caches;
  }

  /** Null unless both sides have changed PAM's files, and its tool can combine them. */
  @Nullable PamMerge pam() {
    return pam;
  }

  /** What to write just before the files are generated. */
  MergePlan inputs() {
    return new MergePlan(List.of(), pam == null ? List.of() : pam.files(), List.of());
  }

  boolean isChangedByBoth(String path) {
    return changedByBoth.contains(path);
  }

  /** Two sides that have each generated a file are not in conflict. */
  public MergePlan withoutFalseConflicts(MergePlan plan) throws IOException {
    List<Change.Removal> removals = new ArrayList<>(plan.removals());
    SortedMap<String, Change> changes = new TreeMap<>();
    plan.changes().forEach(change -> changes.put(change.path(), change));
    List<PathConflict> conflicts = new ArrayList<>();
    if (plan.conflicts().stream().anyMatch(conflict -> isPam(conflict.path()))
        && trees.willHave(StateFile.PAM.program())) {
      pam = PamMerge.of(trees);
    }
    if (pam != null) {
      changes.keySet().removeIf(GeneratedFiles::isPam);
    }
    for (PathConflict conflict : plan.conflicts()) {
      String path = conflict.path();
      StateFile cache = StateFile.generating(path);
      DirectoryEntry their = trees.theirFiles().stored(path);
      if (cache == StateFile.PAM) {
        if (pam == null) {
          conflicts.add(conflict);
        }
      } else if (path.equals(JavaKeystore.PATH) && JavaKeystore.lacksEditOfBase(trees)) {
        conflicts.add(conflict);
      } else if (cache != null && trees.willHave(cache.program())) {
        caches.add(cache);
        changes.remove(path);
      } else if (!isGenerated(path)) {
        conflicts.add(conflict);
      } else if (their == null) {
        removals.addFirst(new Change.Removal(path));
      } else if (trees.ourFiles().find(path) != null) {
        changedByBoth.add(path);
        changes.put(path, new Change.Copy(path, their));
      }
    }
    return new MergePlan(removals, List.copyOf(changes.values()), conflicts);
  }

  private static boolean isPam(String path) {
    return StateFile.generating(path) == StateFile.PAM;
  }

  private boolean isGenerated(String path) throws IOException {
    DirectoryEntry before = trees.commonFiles().stored(path);
    DirectoryEntry our = trees.ourFiles().stored(path);
    boolean isOnAllSides = before != null && our != null && trees.theirFiles().find(path) != null;
    return switch (BootFile.of(path)) {
      case null -> false;
      case INITRAMFS, KERNEL_COPY, UNIFIED_KERNEL -> hasInitramfsTool() || trees.isRebuilt();
      case KERNEL_LINK -> our == null || our.type() == FileType.SYMLINK;
      case MODULE_INDEX -> trees.willHave("depmod");
      case LOADER_MODULE -> true;
      case MENU -> isGeneratedMenu(path) || belongsToInstalledLoader(path);
      case LOADER_ENTRY ->
          !kernels.in(path).isEmpty() && (!isOnAllSides || LoaderEntries.canMerge(trees, path));
      // An earlier rebase may have translated the identifiers in it.
      case EFI_PROGRAM ->
          belongsToInstalledLoader(path)
              || (before != null && our != null && before.size() == our.size());
    };
  }

  /** The part of the plan that changes boot files, or the rest. */
  public static MergePlan select(MergePlan plan, boolean bootFiles) {
    Predicate<Change> isSelected = change -> (BootFile.of(change.path()) != null) == bootFiles;
    return new MergePlan(
        plan.removals().stream().filter(isSelected).toList(),
        plan.changes().stream().filter(isSelected).toList(),
        plan.conflicts());
  }

  boolean hasInitramfsTool() throws IOException {
    return trees.willHave("update-initramfs") || trees.willHave("dracut");
  }

  /** Whether the image's own {@code grub-mkconfig} maintains this menu. */
  boolean isGeneratedMenu(String path) throws IOException {
    return trees.ourFiles().read(path).contains("### BEGIN /etc/grub.d/") && hasMenuTool();
  }

  boolean hasMenuTool() throws IOException {
    return trees.willHave("update-grub")
        || trees.willHave("grub-mkconfig")
        || trees.willHave("grub2-mkconfig");
  }

  /**
   * Whether the file is part of a boot loader that was installed for this disk. Only its installer
   * can replace it: the boot code is outside the file systems, or has their location built in.
   */
  boolean belongsToInstalledLoader(String path) throws IOException {
    boolean bootsAlike = trees.ourSystem().layout().bootsLike(trees.theirSystem().layout());
    return switch (BootFile.of(path)) {
      case LOADER_MODULE -> !path.contains("-efi") || hasEfiCore() || !bootsAlike;
      case EFI_PROGRAM -> OWN_PROGRAM.matcher(path).matches() && (hasEfiCore() || !bootsAlike);
      case MENU -> !bootsAlike && trees.ourFiles().read(path).matches("(?s).{0,500}configfile.*");
      case null, default -> false;
    };
  }

  private boolean hasEfiCore() throws IOException {
    for (String directory : loaderDirectories()) {
      if (trees.ourFiles().find(directory + "/core.efi") != null) {
        return true;
      }
    }
    return false;
  }

  /** The image's directories of GRUB modules, one for each installed platform. */
  List<String> loaderDirectories() throws IOException {
    List<String> directories = new ArrayList<>();
    for (String grub : List.of("/boot/grub", "/boot/grub2")) {
      trees.ourFiles().children(grub).keySet().stream()
          .filter(name -> name.matches("\\w+-(pc|efi)"))
          .forEach(name -> directories.add(grub + "/" + name));
    }
    return directories;
  }
}
