package io.intarsia.maintain.rebase.boot;

import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.rebase.files.BootFile;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.merge.ThreeTrees;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides which files the image's own tools must generate, as commands for {@code generate.sh}. A
 * file that a package's script has just written is up to date, because files are merged first.
 *
 * @param merged the paths that the merge changes
 * @param written the boot files that the packages' scripts wrote
 * @param installed the kernel releases after the upgrade
 */
record GeneratorTasks(
    ThreeTrees trees,
    GeneratedFiles generated,
    Set<String> merged,
    boolean hasNewPackages,
    Set<String> written,
    Set<String> installed) {
  private static final Pattern INITRAMFS_INPUTS =
      Pattern.compile(
          "/(etc|(usr/)?lib|usr/share)/(initramfs-tools|dracut[^/]*|modprobe\\.d|udev/rules\\.d"
              + "|firmware|plymouth|systemd/network/[^/]+\\.link)(/.*)?"
              + "|/etc/(crypttab|fstab|(mdadm/)?mdadm\\.conf|lvm/lvm\\.conf|vconsole\\.conf"
              + "|default/keyboard|kernel/cmdline)");
  private static final Pattern CERTIFICATE = Pattern.compile("/etc/ssl/certs/[^/\\s*?\\[]+\\.pem");
  private static final Pattern MODULES = Pattern.compile("(/usr)?/lib/modules/.*\\.ko(\\.\\w+)?");
  private static final Pattern MENU_INPUTS =
      Pattern.compile("/etc/(default/grub(\\.d/.*)?|grub\\.d/.*)|/boot/vmlinuz-.*");

  List<String> list() throws IOException {
    List<String> tasks = stateFiles();
    boolean hasNewInitramfs = false;
    for (String release : installed) {
      if (trees.willHave("depmod") && changes(release, this::affectsModuleIndex)) {
        tasks.add("depmod " + release);
      }
      for (String name : List.of("initrd.img-%s", "initramfs-%s.img", "initrd-%s")) {
        String path = "/boot/" + name.replace("%s", release);
        if (needsInitramfs(release, path)) {
          tasks.add("initramfs " + release + " " + path);
          hasNewInitramfs |= trees.ourFiles().find(path) == null;
        }
      }
    }
    for (String directory : generated.loaderDirectories()) {
      if (needsLoader(directory)) {
        tasks.add("loader " + directory + " " + trees.ourSystem().layout().efiDirectory());
      }
    }
    for (String menu : menus()) {
      if (needsMenu(menu, hasNewInitramfs)) {
        tasks.add("menu " + menu);
      }
    }
    return tasks;
  }

  private List<String> stateFiles() throws IOException {
    List<String> tasks = new ArrayList<>();
    for (StateFile rule : StateFile.values()) {
      if (generated.caches().contains(rule)
          || (rule.isOutdatedBy(merged, trees.ourFiles()) && trees.willHave(rule.program()))) {
        if (rule == StateFile.DEBIAN_CERTIFICATES) {
          tasks.addAll(distrustRemovedCertificates());
        }
        tasks.add(rule.command());
      }
    }
    PamMerge pam = generated.pam();
    if (pam != null) {
      tasks.add(pam.task());
    }
    return tasks;
  }

  private List<String> distrustRemovedCertificates() throws IOException {
    List<String> links = new ArrayList<>();
    for (String path : merged.stream().filter(CERTIFICATE.asMatchPredicate()).sorted().toList()) {
      if (trees.theirFiles().find(path) == null) {
        links.add(RawText.decode(path));
      }
    }
    return links.isEmpty() ? List.of() : List.of("distrust " + String.join(" ", links));
  }

  private boolean affectsModuleIndex(String path) {
    return BootFile.of(path) == BootFile.MODULE_INDEX || MODULES.matcher(path).matches();
  }

  private boolean changes(String release, Predicate<String> paths) {
    return merged.stream().anyMatch(path -> path.contains("/" + release + "/") && paths.test(path));
  }

  private boolean changes(Pattern paths) {
    return merged.stream().anyMatch(paths.asMatchPredicate());
  }

  private boolean needsInitramfs(String release, String path) throws IOException {
    DirectoryEntry before = trees.commonFiles().stored(path);
    DirectoryEntry their = trees.theirFiles().stored(path);
    if (!generated.hasInitramfsTool() || written.contains(path)) {
      return false;
    }
    if (trees.ourFiles().find(path) == null) {
      return their != null && before == null;
    }
    // Every build makes another initramfs, but a change to a base makes one only for a reason.
    boolean isNewInBase = their != null && !EntryDifference.equalsIgnoringTimes(before, their);
    return (isNewInBase && (hasNewPackages || !trees.isRebuilt()))
        || changes(INITRAMFS_INPUTS)
        || changes(release, MODULES.asMatchPredicate());
  }

  private boolean needsLoader(String directory) throws IOException {
    Predicate<String> isModule = path -> path.startsWith(directory + "/") && path.endsWith(".mod");
    boolean wasInstalled = written.stream().anyMatch(isModule);
    // Debian's script updates the modules, but not the copy of GRUB in EFI/BOOT, which VMs start.
    return generated.belongsToInstalledLoader(directory)
        && (wasInstalled ? directory.endsWith("-efi") : merged.stream().anyMatch(isModule));
  }

  private List<String> menus() throws IOException {
    List<String> menus = new ArrayList<>(GuestSystem.GRUB_MENUS);
    trees.ourFiles().children("/boot/efi/EFI").keySet().stream()
        .filter(vendor -> vendor.matches("\\w+"))
        .forEach(vendor -> menus.add("/boot/efi/EFI/" + vendor + "/grub.cfg"));
    return menus;
  }

  private boolean needsMenu(String path, boolean hasNewInitramfs) throws IOException {
    if (!generated.isGeneratedMenu(path)) {
      return false;
    }
    Set<String> listed =
        trees
            .theirFiles()
            .read(path)
            .lines()
            .map(generated.kernels()::in)
            .filter(release -> !release.isEmpty())
            .collect(Collectors.toSet());
    boolean suitsImage =
        !generated.isChangedByBoth(path)
            && (listed.isEmpty() || listed.equals(installed))
            && trees.ourSystem().layout().bootsLike(trees.theirSystem().layout());
    return hasNewInitramfs
        || (!written.contains(path)
            && (changes(MENU_INPUTS) || (merged.contains(path) && !suitsImage)));
  }
}
