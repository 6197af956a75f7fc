package io.intarsia.catalog;

import java.util.List;
import java.util.Set;

/**
 * The gaps that a user has accepted.
 *
 * @param names each is {@code NAME}, {@code IMAGE:NAME} or {@link #ALL}
 */
public record AcceptedGaps(Set<String> names) {
  public static final String OPTION = "--allow-incomplete";
  public static final String ALL = "*";
  public static final AcceptedGaps NONE = of(List.of());

  public static AcceptedGaps of(List<String> names) {
    return new AcceptedGaps(Set.copyOf(names));
  }

  /** The option that accepts this name, quoted for a shell, since a guest may have chosen it. */
  static String option(String name) {
    return OPTION
        + "="
        + (name.matches("[\\w@%+=:,./-]+") ? name : "'" + name.replace("'", "'\\''") + "'");
  }

  /** The same gaps, of which the accepted ones say so. */
  public List<Gap> mark(List<Gap> gaps) {
    return gaps.stream().map(gap -> accepts(gap) ? gap.asAccepted() : gap).toList();
  }

  private boolean accepts(Gap gap) {
    return names.contains(ALL)
        || names.contains(gap.name())
        || names.contains(gap.image() + ":" + gap.name());
  }
}
