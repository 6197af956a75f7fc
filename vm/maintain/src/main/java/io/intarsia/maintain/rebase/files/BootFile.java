package io.intarsia.maintain.rebase.files;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of file that are made for one disk and its installed kernels. The first match counts.
 */
public enum BootFile {
  INITRAMFS("/boot/(initrd\\.img|initramfs|initrd)-[^/]+"),
  /** The links to the newest and the previous kernel. */
  KERNEL_LINK("(/boot)?/(vmlinuz|initrd(\\.img)?)(\\.old)?"),
  MODULE_INDEX(
      "(/usr)?/lib/modules/[^/]+/modules\\.(alias|devname|(soft|weak)?dep|symbols|[a-z.]+\\.bin)"),
  /** They work only with the boot code that was installed with them. */
  LOADER_MODULE("/(boot|efi)/(.*/)?(grub2?/[^/]+-(pc|efi)(/.*)?|ldlinux\\.sys|[^/]+\\.c32)"),
  MENU("/(boot|efi)/(.*/)?(grub\\.cfg|extlinux\\.conf|syslinux\\.cfg)"),
  LOADER_ENTRY("/(boot|efi)/(efi/)?loader/entries/[^/]+\\.conf"),
  UNIFIED_KERNEL("/(boot|efi)/(efi/)?(?i:EFI/Linux/[^/]+\\.efi)"),
  EFI_PROGRAM("/(boot|efi)/.*\\.(?i:efi)"),
  /** A kernel or initramfs that was copied to where a boot loader can read it. */
  KERNEL_COPY("/(boot/[^/]+|efi)/(.*/)?(linux|vmlinuz[^/]*|[^/]*init(rd|ramfs)[^/]*)");

  private final Pattern paths;

  BootFile(String paths) {
    this.paths = Pattern.compile("(?=[ -~]+$)(?:" + paths + ")");
  }

  public static @Nullable BootFile of(String path) {
    return Stream.of(values())
        .filter(each -> each.paths.matcher(path).matches())
        .findFirst()
        .orElse(null);
  }
}
