package io.intarsia.backup.take;

import io.intarsia.library.Library;
import java.io.IOException;

/** Chooses the image for a VM's backups. Retention there must never remove anything else. */
public final class ImageName {
  private static final int MAX_LENGTH = 160;
  private static final int UUID_DIGITS = 8;

  private ImageName() {}

  /** The VM's name as far as an image may have it. */
  public static String plain(Vm vm) {
    String name = vm.name().replaceAll("[^A-Za-z0-9._-]+", "-").replaceFirst("^[._-]+", "");
    return name.isEmpty() ? "vm" : name.substring(0, Math.min(name.length(), MAX_LENGTH));
  }

  /** The VM's name; with the first digits of its UUID where another image has that name. */
  public static String of(Library library, Vm vm) throws IOException {
    String plain = plain(vm);
    String own = plain + "-" + vm.uuid().substring(0, UUID_DIGITS);
    if (!LastBackup.versions(library, own).isEmpty()) {
      return LastBackup.find(library, own, vm) != null ? own : plain + "-" + vm.uuid();
    }
    return LastBackup.versions(library, plain).isEmpty()
            || LastBackup.find(library, plain, vm) != null
        ? plain
        : own;
  }
}
