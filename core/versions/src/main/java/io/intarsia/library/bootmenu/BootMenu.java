package io.intarsia.library.bootmenu;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a boot loader starts if no key is pressed.
 *
 * @param defaults the possible entries, the most likely first
 * @param unknown the first thing that was not understood. Unless it is null, the defaults are only
 *     a guess.
 * @param failure why GRUB loads no kernel, however its script runs; null if it may load one
 */
public record BootMenu(
    List<BootEntry> defaults, @Nullable String unknown, @Nullable Failure failure) {
  public BootMenu(List<BootEntry> defaults, @Nullable String unknown) {
    this(defaults, unknown, null);
  }

  /**
   * What stops GRUB.
   *
   * @param isMissingDevice false if a file or an entry is missing
   * @param text a clause without its subject, the menu
   */
  public record Failure(boolean isMissingDevice, String text) {}
}
