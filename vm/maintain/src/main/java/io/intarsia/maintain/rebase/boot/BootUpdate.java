package io.intarsia.maintain.rebase.boot;

import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.maintain.agent.ImageFile;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.rebase.files.BootFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.merge.Change;
import io.intarsia.maintain.rebase.merge.MergeApplier;
import io.intarsia.maintain.rebase.merge.MergePlan;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import io.intarsia.maintain.rebase.packages.PackageDirectory;
import io.intarsia.maintain.rebase.packages.UpgradeOptions;
import io.intarsia.maintain.rebase.text.SettingsMerge;
import io.intarsia.maintain.system.BadChangeException;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.ReplacedFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Brings the boot files up to date after the packages. The image's own tools generate what they
 * can. What only the base's builder made is taken from the base, for the installed kernels.
 */
public final class BootUpdate {
  private final ThreeTrees trees;
  private final GeneratedFiles generated;
  private final OpenSystem mounted;
  private final Progress progress;
  private final BiConsumer<String, String> skipped;
  private final BootSnapshot start;
  private Set<String> installed = Set.of();
  private Set<String> written = Set.of();

  /**
   * Must be created before the packages are installed.
   *
   * @param skipped gets each path that is not brought up to date, and the reason
   */
  public BootUpdate(
      ThreeTrees trees,
      GeneratedFiles generated,
      OpenSystem mounted,
      Progress progress,
      BiConsumer<String, String> skipped)
      throws IOException {
    this.trees = trees;
    this.generated = generated;
    this.mounted = mounted;
    this.progress = progress;
    this.skipped = skipped;
    this.start = BootSnapshot.of(mounted.files());
  }

  public void run(MergePlan plan, boolean hasNewPackages, UpgradeOptions options)
      throws IOException {
    installed = generated.kernels().installed(mounted.files());
    new MergeApplier(trees.theirFiles()).run(generated.inputs(), mounted.files(), Progress.none());
    generate(
        new GeneratorTasks(
                trees, generated, plan.paths(), hasNewPackages, start.written(), installed)
            .list(),
        options);
    written = start.written();
    MergePlan rest = remaining(plan);
    new MergeApplier(trees.theirFiles()).run(rest, mounted.files(), Progress.none());
    Set<String> copied = rest.paths();
    for (String path : copied) {
      BootFile kind = BootFile.of(path);
      if (kind == BootFile.EFI_PROGRAM || kind == BootFile.UNIFIED_KERNEL) {
        EfiProgram.translate(mounted.files(), path, trees.translation());
      }
    }
    for (String path : BootSnapshot.of(mounted.files()).ofKind(BootFile.KERNEL_COPY)) {
      updateCopy(path, copied.contains(path));
    }
    LoaderEntries.mergeArguments(trees, mounted, copied, skipped);
    reportSyslinux(plan);
  }

  /** Its boot code differs between builds anyway, so only its modules show a new version. */
  private void reportSyslinux(MergePlan plan) throws IOException {
    for (Change change : plan.changes()) {
      String path = change.path();
      DirectoryEntry our = path.endsWith(".c32") ? trees.ourFiles().stored(path) : null;
      DirectoryEntry their = our == null ? null : trees.theirFiles().stored(path);
      if (our != null
          && their != null
          && !EntryDifference.haveSameContent(our, their)
          && generated.belongsToInstalledLoader(path)
          && !written.contains(path)) {
        String directory = RawText.decode(path.substring(0, path.lastIndexOf('/')));
        skipped.accept(
            directory,
            "the base image has another Syslinux than "
                + directory
                + "; to install it, run extlinux in the guest");
      }
    }
  }

  private void generate(List<String> tasks, UpgradeOptions options) throws IOException {
    if (tasks.isEmpty()) {
      return;
    }
    try (PackageDirectory directory = new PackageDirectory(mounted, options, BootUpdate.class)) {
      progress.begin("generating boot files and caches", -1);
      int status = directory.run("generate.sh", tasks);
      progress.end();
      if (status != 0) {
        throw new BadChangeException(
            "a program in the image could not generate its boot files or caches (see its output above); the image was not changed. Correct its settings with 'intarsia edit %s --test-boot --chroot -- COMMAND'"
                .formatted(trees.ours().name()));
      }
      List<String> left = directory.output().lines().toList();
      for (String loader : generated.loaderDirectories()) {
        if (left.contains(loader)) {
          skipped.accept(
              loader,
              "the image now has a newer GRUB than %s; to install it, run %s-install in the guest"
                  .formatted(loader, loader.startsWith("/boot/grub2") ? "grub2" : "grub"));
        }
      }
    }
  }

  private void warn(String warning) {
    progress.note(trees.ours() + ": " + warning);
  }

  /** The changes to boot files that no tool has made. */
  private MergePlan remaining(MergePlan plan) throws IOException {
    List<Change.Removal> removals = new ArrayList<>();
    for (Change.Removal removal : plan.removals()) {
      String path = removal.path();
      String release = generated.kernels().in(path);
      // A removed kernel's directories were not yet empty when the other files were merged.
      boolean isPending =
          BootFile.of(path) != null || (!release.isEmpty() && trees.ourFiles().isDirectory(path));
      if (isPending
          && !installed.contains(release)
          && !written.contains(path)
          && !generated.belongsToInstalledLoader(path)) {
        removals.add(removal);
      }
    }
    for (String directory : generated.kernels().moduleDirectoriesExcept(installed)) {
      if (trees.ourFiles().isDirectory(directory) && trees.theirFiles().find(directory) == null) {
        removals.add(new Change.Removal(directory));
      }
    }
    List<Change> changes = new ArrayList<>();
    for (Change change : GeneratedFiles.select(plan, true).changes()) {
      if (namesInstalledKernels(change) && takesFromBase(change.path())) {
        changes.add(change);
      }
    }
    return new MergePlan(removals, changes, List.of());
  }

  private boolean namesInstalledKernels(Change change) throws IOException {
    String path = change.path();
    DirectoryEntry their = trees.theirFiles().stored(path);
    byte[] target = their == null ? null : their.target();
    Kernels kernels = generated.kernels();
    List<String> named = new ArrayList<>(List.of(kernels.in(path)));
    if (target != null) {
      named.add(kernels.in(SystemFiles.text(target)));
    }
    if (SettingsMerge.hasKernelArguments(path)) {
      String text =
          change instanceof Change.Write write ? write.text() : trees.theirFiles().read(path);
      // The base boots without a kernel that it lacks, so that is only left in a title or fallback.
      Set<String> ofBase = kernels.installed(trees.theirFiles());
      Stream.of(text.split("\\s+")).map(kernels::in).filter(ofBase::contains).forEach(named::add);
    }
    return named.stream().allMatch(release -> release.isEmpty() || installed.contains(release));
  }

  private boolean takesFromBase(String path) throws IOException {
    boolean isNew = trees.ourFiles().find(path) == null;
    if (generated.belongsToInstalledLoader(path) || keepsOtherBuild(generated.kernels().in(path))) {
      return false;
    }
    return switch (Objects.requireNonNull(BootFile.of(path))) {
      case INITRAMFS -> takesInitramfs(path, isNew);
      case KERNEL_LINK -> !written.contains(path) && !generated.isChangedByBoth(path);
      case MODULE_INDEX -> !trees.willHave("depmod");
      case MENU -> takesMenu(path);
      case LOADER_MODULE, EFI_PROGRAM -> !written.contains(path);
      case UNIFIED_KERNEL -> !hasNewEntry(path) && (isNew || !trees.willHave("ukify"));
      case LOADER_ENTRY -> !hasNewEntry(path) && !generated.isChangedByBoth(path);
      case KERNEL_COPY -> !hasNewEntry(path);
    };
  }

  /** Whether the image stays on its own build of a kernel release, as it does with a hold. */
  private boolean keepsOtherBuild(String release) throws IOException {
    String kernel = "/boot/vmlinuz-" + release;
    DirectoryEntry our = trees.ourFiles().stored(kernel);
    DirectoryEntry their = trees.theirFiles().stored(kernel);
    return our != null
        && their != null
        && !EntryDifference.haveSameContent(our, their)
        && !written.contains(kernel);
  }

  /** Whether the image's tools have written this file, or an entry for its kernel. */
  private boolean hasNewEntry(String path) {
    String release = generated.kernels().in(path);
    return written.contains(path)
        || (!release.isEmpty()
            && written.stream()
                .filter(each -> generated.kernels().in(each).equals(release))
                .map(BootFile::of)
                .anyMatch(
                    kind -> kind == BootFile.LOADER_ENTRY || kind == BootFile.UNIFIED_KERNEL));
  }

  private boolean takesInitramfs(String path, boolean isNew) throws IOException {
    if (generated.hasInitramfsTool() || written.contains(path)) {
      return false;
    }
    boolean isNeeded =
        isNew
            || !trees.isRebuilt()
            || written.stream()
                .filter(each -> each.startsWith("/boot/vmlinuz-"))
                .anyMatch(kernel -> path.contains(kernel.substring("/boot/vmlinuz".length())));
    if (isNeeded && trees.isRebuilt()) {
      warn(
          path
              + " was copied from the base image, because the image has neither update-initramfs"
              + " nor dracut; check the result with 'intarsia test-boot'");
    }
    return isNeeded;
  }

  private boolean takesMenu(String path) throws IOException {
    if (generated.isGeneratedMenu(path)) {
      return !written.contains(path);
    }
    String ours = trees.ourSystem().layout().bootLocation();
    String theirs = trees.theirSystem().layout().bootLocation();
    if (ours.equals(theirs)) {
      return true;
    }
    if (!written.contains(path)) {
      throw trees
          .translation()
          .layouts()
          .refusal(
              "has /boot %s, the image has it %s, and no program in the image generates %s"
                  .formatted(theirs, ours, path));
    }
    return false;
  }

  /** Replaces a copy of a kernel or initramfs with the image's own. */
  private void updateCopy(String path, boolean isFromBase) throws IOException {
    SystemFiles origin = isFromBase ? trees.theirFiles() : trees.ourFiles();
    DirectoryEntry copy = origin.stored(path);
    for (Map.Entry<String, TreeEntry> each : origin.children("/boot").entrySet()) {
      String original = "/boot/" + each.getKey();
      if (copy != null
          && (BootFile.of(original) == BootFile.INITRAMFS || original.startsWith("/boot/vmlinuz-"))
          && EntryDifference.haveSameContent(copy, each.getValue().stored())
          && (isFromBase || (written.contains(original) && !written.contains(path)))) {
        if (mounted.files().isFile(original)) {
          try (ImageFile file = mounted.files().open(original)) {
            ReplacedFile.write(mounted.files(), path, file::transferTo);
          }
        }
      }
    }
  }
}
