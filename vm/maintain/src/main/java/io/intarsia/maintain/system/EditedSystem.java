package io.intarsia.maintain.system;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.GuestFileSystems.Root;
import io.intarsia.library.guest.SystemChoice;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.VersionSystems;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Selects the system that a command changes. It is never a guess. */
public final class EditedSystem {
  private EditedSystem() {}

  /**
   * The system that boots. If that is in doubt, {@code part} chooses among the candidates.
   *
   * @return null if there is no system, or if {@code part} is to be mounted alone
   * @throws LibraryException if the user has to choose
   */
  public static @Nullable Root select(StoredVersion version, @Nullable String part)
      throws IOException {
    if (part == null) {
      return requireCertain(
          version, "choose one with 'edit --part PART', or with NAME:PART in other commands");
    }
    SystemChoice choice = VersionSystems.of(version);
    return choice.systems().stream()
        .filter(each -> choice.name(each).equals(part) && choice.candidates().contains(part))
        .filter(
            each -> each.directory() == null || each.named().fileSystem().type().equals("btrfs"))
        .findAny()
        .orElse(null);
  }

  /**
   * The system that boots, if any. If that is in doubt, throws an error that ends in the advice.
   */
  public static @Nullable Root requireCertain(StoredVersion version, String advice)
      throws IOException {
    SystemChoice choice = VersionSystems.of(version);
    if (choice.whyUncertain() != null) {
      throw new LibraryException(version.name() + ": " + choice.whyUncertain() + "; " + advice);
    }
    return choice.root();
  }
}
