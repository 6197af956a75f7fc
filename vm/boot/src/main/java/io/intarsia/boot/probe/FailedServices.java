package io.intarsia.boot.probe;

import java.util.List;

/**
 * The systemd units that failed in one boot.
 *
 * @param names sorted, and safe to print. One from the console may be the unit's description, or
 *     have {@code ...} in place of a part
 * @param complete whether systemd listed them after the boot had finished; otherwise others may
 *     have failed too
 */
public record FailedServices(List<String> names, boolean complete) {
  public static final FailedServices UNKNOWN = new FailedServices(List.of(), false);

  static final String ELLIPSIS = "...";
  private static final int MAX_NAMES = 100;

  public FailedServices {
    List<String> distinct = names.stream().distinct().sorted().toList();
    complete &= distinct.size() <= MAX_NAMES;
    names = distinct.stream().limit(MAX_NAMES).toList();
  }

  /** False if there is no evidence either way. */
  public boolean isKnown() {
    return complete || !names.isEmpty();
  }

  /** The units that failed in this boot, and are not among those of an earlier one. */
  public List<String> newSince(List<String> earlier) {
    return names.stream()
        .filter(name -> earlier.stream().noneMatch(e -> standsFor(e, name) || standsFor(name, e)))
        .toList();
  }

  /** Whether the first name is the second, possibly ellipsized. */
  static boolean standsFor(String shown, String name) {
    int gap = shown.indexOf(ELLIPSIS);
    return gap < 0
        ? shown.equals(name)
        : name.startsWith(shown.substring(0, gap))
            && name.endsWith(shown.substring(gap + ELLIPSIS.length()));
  }
}
