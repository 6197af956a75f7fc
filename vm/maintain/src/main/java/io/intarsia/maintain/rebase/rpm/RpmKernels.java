package io.intarsia.maintain.rebase.rpm;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A set of kernels. Their initramfs files and boot loader entries are never copied from the base:
 * the scriptlets generate them for the image's own modules, machine ID and options.
 */
final class RpmKernels {
  private static final Pattern KERNEL =
      Pattern.compile("/boot/(?:vmlinuz|Image)-([^/]+)|(?:/usr)?/lib/modules/([^/]+)/vmlinuz");

  private static final Pattern BOOT_FILE = Pattern.compile("/(boot|efi|(usr/)?lib/modules)/.*");

  /** The files that name the default kernel, or list all. */
  private static final Pattern MENU =
      Pattern.compile("/boot/(.*/(grub\\.cfg|grubenv)|vmlinuz|Image|initrd|\\.vmlinuz\\.hmac)");

  /** Where GRUB and systemd-boot look for entries and unified kernel images. */
  private static final List<String> ENTRY_DIRECTORIES =
      Stream.of("/boot", "/boot/efi", "/efi")
          .flatMap(boot -> Stream.of(boot + "/loader/entries", boot + "/EFI/Linux"))
          .toList();

  private static final String EFI = "/boot/efi/EFI";
  private static final int MAX_MENU_BYTES = 1 << 20;

  private final Set<String> releases = new TreeSet<>();

  /** Adds the kernel at this packaged path, if it is one. */
  void notice(String path) {
    Matcher kernel = KERNEL.matcher(path);
    if (kernel.matches()) {
      releases.add(kernel.group(1) == null ? kernel.group(2) : kernel.group(1));
    }
  }

  /** Whether installing or removing these kernels writes the file. */
  boolean generates(String path) {
    return !releases.isEmpty()
        && BOOT_FILE.matcher(path).matches()
        && (MENU.matcher(path).matches() || releases.stream().anyMatch(path::contains));
  }

  /** Fails if a kernel lacks a boot file that it has in the base. Scriptlets often hide errors. */
  void requireBootFiles(SystemFiles theirs, InstalledFiles root) throws IOException {
    for (String release : releases) {
      for (String name :
          List.of("vmlinuz-" + release, "initramfs-" + release + ".img", "initrd-" + release)) {
        if (theirs.find("/boot/" + name) != null && !fileNames(root, "/boot").contains(name)) {
          throw missing("/boot/" + name);
        }
      }
      requireLoaderEntry(release, theirs, root);
      requireGrubEntry(release, theirs, root);
    }
  }

  /** After the release, an entry's name may have a snapshot number and a boot counter. */
  private static void requireLoaderEntry(String release, SystemFiles theirs, InstalledFiles root)
      throws IOException {
    Predicate<String> isEntry =
        Pattern.compile("(.*[-_])?" + Pattern.quote(release) + "(-\\d+)?(\\+[-\\d]+)?\\.(conf|efi)")
            .asMatchPredicate();
    for (String directory : ENTRY_DIRECTORIES) {
      if (theirs.children(directory).keySet().stream().anyMatch(isEntry)
          && fileNames(root, directory).stream().noneMatch(isEntry)) {
        throw missing("an entry for " + release + " in " + directory);
      }
    }
  }

  /** RHEL 7 and SUSE list their kernels in GRUB's menu. */
  private static void requireGrubEntry(String release, SystemFiles theirs, InstalledFiles root)
      throws IOException {
    List<String> menus = new ArrayList<>(List.of("/boot/grub2/grub.cfg"));
    theirs.children(EFI).keySet().stream()
        .filter(vendor -> vendor.matches("\\w+"))
        .forEach(vendor -> menus.add(EFI + "/" + vendor + "/grub.cfg"));
    String kernel = "/vmlinuz-" + release;
    for (String menu : menus) {
      String text = root.text(menu, MAX_MENU_BYTES);
      if (theirs.read(menu).contains(kernel) && text != null && !text.contains(kernel)) {
        throw missing("an entry for " + release + " in " + menu);
      }
    }
  }

  /** Leaves out empty files, which a full disk leaves behind. */
  private static List<String> fileNames(InstalledFiles root, String directory) throws IOException {
    return root.sizes(directory).entrySet().stream()
        .filter(file -> file.getValue() > 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  private static LibraryException missing(String what) {
    return new LibraryException(
        "the new kernel would not boot, because its scriptlets did not create "
            + what
            + "; the image was not changed. Check that /boot and the EFI system partition have free space");
  }
}
