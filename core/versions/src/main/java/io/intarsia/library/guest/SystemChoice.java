package io.intarsia.library.guest;

import io.intarsia.library.guest.GuestFileSystems.Root;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operating systems of a version, and the one that paths without a partition refer to.
 *
 * @param systems the most likely to boot first; empty if there is no root file system
 * @param candidates the places that may boot, which need not be readable; empty unless in doubt
 * @param cause why the boot menu does not decide among them, as a clause, or null
 */
public record SystemChoice(List<Root> systems, List<String> candidates, @Nullable String cause) {

  static SystemChoice of(@Nullable Root only) {
    return new SystemChoice(only == null ? List.of() : List.of(only), List.of(), null);
  }

  /** A system's name among the candidates: {@code p2}, or {@code p2:/root} if it shares a btrfs. */
  public String name(Root system) {
    String place = system.partition();
    String subvolume = SubvolumeSystems.of(system);
    return systems.stream().filter(each -> each.partition().equals(place)).count() < 2
        ? place
        : place + ":" + (subvolume.isEmpty() ? "/" : subvolume);
  }

  public @Nullable Root root() {
    return systems.isEmpty() ? null : systems.getFirst();
  }

  /** Why the guest may boot another system than {@link #root}, as a clause; null if it does not. */
  public @Nullable String whyUncertain() {
    Root root = root();
    if (root == null) {
      return null;
    }
    List<String> reasons = new ArrayList<>();
    if (!candidates.isEmpty()) {
      reasons.add("the root file system could be " + String.join(" or ", candidates));
    }
    if (cause != null) {
      reasons.add(cause);
    }
    SystemRoot system = root.system();
    if (system != null && system.whyUncertain() != null) {
      reasons.add(system.whyUncertain());
    }
    return reasons.isEmpty()
        ? null
        : name(root) + " may not show the system that boots: " + String.join("; ", reasons);
  }
}
