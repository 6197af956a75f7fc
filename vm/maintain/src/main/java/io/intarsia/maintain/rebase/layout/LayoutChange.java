package io.intarsia.maintain.rebase.layout;

import io.intarsia.library.error.LibraryException;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.disk.BindMount;
import io.intarsia.maintain.rebase.files.StateFile;
import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides whether an image can stay on its own layout when the layout of its base changes. */
public record LayoutChange(GuestSystem common, GuestSystem ours, GuestSystem theirs) {
  private static final Map<String, String> BOOT_LOADERS =
      new TreeMap<>(
          Map.of(
              "/usr/lib/grub/i386-pc", "GRUB for BIOS",
              "/usr/share/grub2/i386-pc", "GRUB for BIOS",
              "/usr/lib/grub/x86_64-efi", "GRUB for UEFI",
              "/usr/lib/grub/arm64-efi", "GRUB for UEFI"));

  /** Throws a {@link LibraryException} that names the difference if it cannot. */
  public void requireMergeable() throws IOException {
    requireSameFirmware();
    requireBootLoader();
    requireVisibleFiles();
    if (ours.layout().mounts().values().stream().anyMatch(GuestVolume::isLogical)
        && common.hasProgram("lvm")
        && !theirs.hasProgram("lvm")) {
      throw refusal("no longer has the LVM tools, and the image is on LVM");
    }
  }

  private void requireSameFirmware() throws IOException {
    boolean hadEfi = common.layout().efi() != null;
    boolean usesEfi = ours.layout().efi() != null;
    boolean hasEfi = theirs.layout().efi() != null;
    if (hadEfi && usesEfi && !hasEfi) {
      throw refusal("has no EFI system partition, and the image boots with UEFI");
    }
    if (!usesEfi && hasEfi && hasInstalled(common, "i386-pc") && !hasInstalled(theirs, "i386-pc")) {
      throw refusal("boots only with UEFI, and the image has no EFI system partition");
    }
    boolean isAtBoot = theirs.layout().efiDirectory().equals("/boot");
    if (isAtBoot != ours.layout().efiDirectory().equals("/boot")) {
      throw refusal(
          isAtBoot
              ? "mounts its EFI system partition at /boot, and the image does not"
              : "does not mount an EFI system partition at /boot, as the image does");
    }
  }

  private void requireBootLoader() throws IOException {
    for (Map.Entry<String, String> loader : BOOT_LOADERS.entrySet()) {
      String path = loader.getKey();
      if (isDropped(path) && hasInstalled(ours, path.substring(path.lastIndexOf('/') + 1))) {
        throw refusal("no longer has " + loader.getValue() + ", with which the image boots");
      }
    }
    if (isDropped(ours.layout().efiDirectory() + "/EFI/systemd")) {
      throw refusal("no longer has systemd-boot, with which the image boots");
    }
  }

  /** A merge can add or remove a bind mount, but cannot move the image's files along with it. */
  private void requireVisibleFiles() throws IOException {
    List<BindMount> before = common.layout().binds();
    List<BindMount> our = ours.layout().binds();
    List<BindMount> their = theirs.layout().binds();
    for (BindMount bind : our) {
      if (holdsFiles(bind) && before.contains(bind) && !their.contains(bind)) {
        throw refusal("no longer binds " + describe(bind) + ", as the image does");
      }
    }
    for (BindMount bind : their) {
      String target = ours.files().resolve(bind.target());
      if (holdsFiles(bind)
          && !before.contains(bind)
          && !our.contains(bind)
          && !SystemFiles.isSameBelow(target, common.files(), ours.files(), 0)) {
        throw refusal("binds " + describe(bind) + ", where the image has changed files");
      }
    }
  }

  private static boolean holdsFiles(BindMount bind) {
    return !bind.source().equals(bind.target()) && !StateFile.isExcluded(bind.target() + "/");
  }

  private static String describe(BindMount bind) {
    return RawText.decode(bind.source() + " to " + bind.target());
  }

  private boolean isDropped(String path) throws IOException {
    return common.files().find(path) != null
        && ours.files().find(path) != null
        && theirs.files().find(path) == null;
  }

  private static boolean hasInstalled(GuestSystem system, String platform) throws IOException {
    return system.files().isDirectory("/boot/grub/" + platform)
        || system.files().isDirectory("/boot/grub2/" + platform);
  }

  /** The ways in which the base's layout has come to differ from the image's. */
  public List<String> differences() {
    Map<String, String> before = common.layout().roles();
    Map<String, String> our = ours.layout().roles();
    Map<String, String> their = theirs.layout().roles();
    return Stream.concat(our.keySet().stream(), their.keySet().stream())
        .distinct()
        .filter(role -> !Objects.equals(their.get(role), before.get(role)))
        .filter(role -> !Objects.equals(their.get(role), our.get(role)))
        .map(role ->
            "%s is %s in %s and %s in the image"
                .formatted(
                    role,
                    their.getOrDefault(role, "not a separate volume"),
                    theirs.version(),
                    our.getOrDefault(role, "not a separate volume")))
        .toList();
  }

  /** The {@code difference} is a statement about the new base, without its subject. */
  public LibraryException refusal(String difference) {
    return new LibraryException(
        "%s cannot keep its disk layout: %s %s. The image was not changed; derive a new image from %s, or update this one with 'edit --chroot'"
            .formatted(ours.version(), theirs.version(), difference, theirs.version()));
  }
}
