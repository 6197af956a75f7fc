package io.intarsia.library.status;

import io.intarsia.catalog.Omission;
import java.util.ArrayList;
import java.util.List;

/** Explains what {@code patch} has not updated, and what the user can do about it. */
public final class OmissionText {
  private OmissionText() {}

  /** One clause for each cause. */
  public static String of(List<Omission> omissions) {
    List<String> clauses = new ArrayList<>();
    for (Omission.Cause cause : Omission.Cause.values()) {
      List<String> names =
          omissions.stream().filter(each -> each.cause() == cause).map(Omission::name).toList();
      if (!names.isEmpty()) {
        clauses.add(clause(cause, ShortList.of(names)));
      }
    }
    return String.join("; ", clauses);
  }

  private static String clause(Omission.Cause cause, String names) {
    return switch (cause) {
      case WITHDRAWN -> "a rollback keeps out " + names + " (--retry overrides it)";
      case UNREACHABLE ->
          "cannot read the repository "
              + names
              + " ('intarsia show NAME --attempt latest' has the cause; correct or remove the source with 'intarsia edit', or permit a loopback address with --allow-address)";
      case KEPT_BACK ->
          "a dependency prevents the update of "
              + names
              + " (resolve it, or hold the package, with 'intarsia edit --chroot')";
      case FROZEN ->
          "a frozen repository lacks the update of "
              + names
              + " (change or delete /etc/dnf/vars/releasever with 'intarsia edit')";
      case SNAP -> "snaps are refreshed only by a running guest: " + names;
    };
  }
}
