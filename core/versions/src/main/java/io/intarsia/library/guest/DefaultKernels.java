package io.intarsia.library.guest;

import io.intarsia.library.bootmenu.BootEntry;
import io.intarsia.library.view.StoredImage;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the kernels that a version's boot menus start if no key is pressed. */
public final class DefaultKernels {
  private DefaultKernels() {}

  /**
   * Selects from the versions of the installed kernels.
   *
   * @return empty unless every possible default entry of every menu is known to start one of them
   */
  public static List<String> of(
      StoredImage image, GuestFileSystems fileSystems, List<String> installed) throws IOException {
    Set<String> defaults = new TreeSet<>();
    for (BootLoaders.Found found : BootLoaders.menus(image, fileSystems)) {
      if (found.menu().unknown() != null || found.menu().defaults().isEmpty()) {
        return List.of();
      }
      for (BootEntry entry : found.menu().defaults()) {
        String file = entry.files().isEmpty() ? "" : entry.files().getFirst();
        List<String> started = installed.stream().filter(each -> isImageOf(file, each)).toList();
        if (started.isEmpty()) {
          return List.of();
        }
        defaults.addAll(started);
      }
    }
    return List.copyOf(defaults);
  }

  private static boolean isImageOf(String file, String version) {
    return file.endsWith("/" + version + "/linux")
        || Stream.of("/vmlinuz-", "/vmlinux-", "/Image-")
            .anyMatch(name -> file.endsWith(name + version));
  }
}
