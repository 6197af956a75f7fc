package io.intarsia.backup.take;

import io.intarsia.library.Library;
import java.io.IOException;
import java.util.regex.Pattern;

/** Chooses the image for a VM's backups. Retention there must never remove anything else. */
public final class ImageName {
  private static final int MAX_LENGTH = 160;
  private static final int UUID_DIGITS = 8;

  private ImageName() {}

  /** The VM's name, reduced to the characters that image names allow. */
  public static String plain(Vm vm) {
    return plain(vm.name());
  }

  /** Whether {@link #of} may choose an image for some VM with this name. */
  public static boolean isDefaultFor(String vm, String image) {
    return image.equals(vm)
        || image.matches(Pattern.quote(plain(vm)) + "(-[0-9a-f]{8}(-[0-9a-f-]{27})?)?");
  }

  private static String plain(String vm) {
    String name = vm.replaceAll("[^A-Za-z0-9._-]+", "-").replaceFirst("^[._-]+", "");
    return name.isEmpty() ? "vm" : name.substring(0, Math.min(name.length(), MAX_LENGTH));
  }

  /** The VM's name, followed by the start of its UUID if another image has that name. */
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
