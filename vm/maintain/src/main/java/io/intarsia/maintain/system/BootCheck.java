package io.intarsia.maintain.system;

import io.intarsia.library.bootmenu.BootDevice;
import io.intarsia.library.bootmenu.BootEntry;
import io.intarsia.library.bootmenu.BootMenu;
import io.intarsia.library.bootmenu.Grub;
import io.intarsia.library.bootmenu.SystemdBoot;
import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFiles;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether the default entry of GRUB or systemd-boot in a mounted guest has its files.
 *
 * @param exists whether there is a menu
 * @param problem why it would not boot; null if no problem was found
 * @param entry the most likely default
 */
record BootCheck(
    Grub.Selection selection, boolean exists, @Nullable String problem, BootEntry entry) {
  static final BootCheck NONE = new BootCheck(Grub.Selection.DEFAULT, false, null, BootEntry.OTHER);

  private static final String TEMPORARY_ROOT =
      "the boot menu sets root= to a device that exists only during the edit (unset GRUB_DISABLE_LINUX_UUID)";
  private static final List<String> GRUB_DIRECTORIES = List.of("/boot/grub", "/boot/grub2");
  private static final List<String> BOOT_DIRECTORIES = List.of("/boot", "/boot/efi", "/efi");

  /** If the default entry is another system's, the first one is checked instead. */
  static BootCheck of(ImageFiles root) throws IOException {
    BootCheck check = of(root, Grub.Selection.DEFAULT);
    return check.problem == null ? check : of(root, Grub.Selection.FIRST);
  }

  private static BootCheck of(ImageFiles root, Grub.Selection selection) throws IOException {
    try {
      BootCheck grub = ofGrub(root, selection);
      return grub.exists ? grub : ofEntries(root, selection);
    } catch (LibraryException e) {
      return new BootCheck(selection, true, e.getMessage(), BootEntry.OTHER);
    }
  }

  private static BootCheck ofGrub(ImageFiles root, Grub.Selection selection) throws IOException {
    MountedBootDevice boot = new MountedBootDevice(root, "/boot");
    for (String directory : GRUB_DIRECTORIES) {
      if (root.isFile(directory + "/grub.cfg")) {
        return check(boot, Grub.read(boot, boot, directory, selection), selection);
      }
    }
    for (String vendor : boot.list("/efi/EFI")) {
      BootMenu menu = Grub.read(boot, boot, "/efi/EFI/" + vendor, selection);
      if (!menu.defaults().isEmpty()) {
        return check(boot, menu, selection);
      }
    }
    return NONE;
  }

  private static BootCheck ofEntries(ImageFiles root, Grub.Selection selection) throws IOException {
    BootCheck check = NONE;
    for (String directory : BOOT_DIRECTORIES) {
      // An empty directory in /boot must not hide the entries on the EFI partition.
      if (check.entry.files().isEmpty() && root.isDirectory(directory + "/loader/entries")) {
        MountedBootDevice device = new MountedBootDevice(root, directory);
        check = check(device, SystemdBoot.read(List.of(device), ""), selection);
      }
    }
    return check;
  }

  /** When files were last added to or removed from the kernels' directory. */
  static FileStatus.@Nullable Time kernelsModified(ImageFiles root) throws IOException {
    FileStatus boot = root.status("/boot");
    return boot == null ? null : boot.modified();
  }

  /**
   * Whether GRUB's menu predates a kernel change made after {@code before}. Debian 13's packages do
   * not update it here, because systemd mistakes a PID namespace for a container.
   */
  static boolean isOutdated(ImageFiles root, FileStatus.@Nullable Time before) throws IOException {
    FileStatus.Time changed = kernelsModified(root);
    FileStatus menu = root.status("/boot/grub/grub.cfg");
    return changed != null
        && !changed.equals(before)
        && menu != null
        && menu.isFile()
        && changed.isAfter(menu.modified());
  }

  /** Checks every entry that may be the default. */
  private static BootCheck check(BootDevice device, BootMenu menu, Grub.Selection selection)
      throws IOException {
    List<BootEntry> entries =
        menu.defaults().stream()
            .filter(each -> !each.files().isEmpty() && !each.files().getFirst().contains("memtest"))
            .toList();
    if (entries.isEmpty()) {
      return new BootCheck(
          selection, true, "the boot menu starts no entry with a kernel", BootEntry.OTHER);
    }
    String problem = null;
    for (BootEntry entry : entries) {
      if (entry.argument("root").startsWith("/dev/loop")) {
        problem = TEMPORARY_ROOT;
      }
      for (String file : entry.files()) {
        if (device.type(file) == null) {
          problem = "the boot menu refers to " + file + ", which does not exist";
        }
      }
    }
    return new BootCheck(selection, true, problem, entries.getFirst());
  }

  /** Whether the change has made another system the default, and left this one's entry intact. */
  private boolean startsAnother(ImageFiles root, BootCheck now) throws IOException {
    return !now.entry.argument("root").equals(entry.argument("root"))
        && of(root, Grub.Selection.FIRST).problem == null;
  }

  /**
   * Throws if this menu worked, and the one that is now in {@code root} does not.
   *
   * @param temporaryDevices exist only while the image is open
   */
  void requireStillBootable(ImageFiles root, List<String> temporaryDevices) throws IOException {
    BootCheck now = of(root, selection);
    String device = now.entry.argument("root");
    String found = now.problem != null && !startsAnother(root, now) ? now.problem : null;
    if (temporaryDevices.contains(device) && !device.equals(entry.argument("root"))) {
      found = TEMPORARY_ROOT;
    }
    if (exists && problem == null && found != null) {
      throw new BadChangeException(
          "the change would make the image unbootable: "
              + found
              + ". The image was not changed. If it does not need to boot, remove its boot menu too");
    }
  }
}
