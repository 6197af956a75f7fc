package io.intarsia.command.organize;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.report.CloudReport;
import io.intarsia.command.report.StatusReport;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class DefaultCommand extends LibraryCommand {
  private static final String NEWEST = "newest";

  private final Argument<ImageReference> image =
      parameter("NAME[@V]", Converters::image, "The image and its new default version.");
  private final Argument<String> version =
      optionalParameter(
          "VERSION",
          List.of(NEWEST),
          "A version to pin, as an alternative to @V: a number, a date, or 'latest' for the one"
              + " that is newest now. Give 'newest' to remove the pin, so that each new version"
              + " becomes the default.");

  public DefaultCommand(Intarsia program) {
    super(
        program,
        "Set the default version of an image.",
        "The default version is used whenever NAME is given without @V. Until you set a default"
            + " version, the newest version is the default, unless it was held back.",
        "The chosen version is released. Going back to an earlier release withdraws the later ones;"
            + " releasing a candidate withdraws nothing. If the version was rejected or"
            + " withdrawn, or has failed a test, the command warns. Undoing a rollback ends the pin"
            + " that the rollback had set.");
    examples("intarsia default debian@2", "intarsia default debian newest");
  }

  @Override
  protected void check() {
    refuseIf(
        image.get().hasVersion() != version.isAbsent(),
        "specify one version, as in 'default debian@2' or 'default debian newest'");
    chosen();
  }

  /** The specified version, or null for 'newest'. */
  private @Nullable ImageReference chosen() {
    String word = version.orNull();
    if (word == null || word.equals(NEWEST)) {
      return word == null ? image.get() : null;
    }
    String prefix = image.get().name() + "@";
    try {
      return ImageReference.parse(word.startsWith(prefix) ? word : prefix + word);
    } catch (LibraryException e) {
      throw program.wrongUsage(
          "invalid version '" + word + "'; run 'intarsia versions NAME' to list the versions");
    }
  }

  /**
   * Offers OpenStack the version that a removal has made the default. Pinning it is not enough,
   * because {@code --keep-default} does that too.
   */
  private static void offerAfterRemoval(LibraryServices library, String name, int number)
      throws IOException {
    List<CloudVersion> cloud = library.inspection().cloudVersions(name);
    if (!cloud.isEmpty()
        && cloud.stream().allMatch(CloudVersion::hidden)
        && library.versions(name).getLast().version() == number) {
      library.unsetDefault(name);
    }
  }

  /** Whether this command has withdrawn a release of {@code patch}. */
  private static boolean isWithdrawnUpdate(VersionSummary version, List<VersionSummary> before) {
    return version.status().state() == ReleaseState.WITHDRAWN
        && version.status().patchStep() != null
        && before.stream()
            .anyMatch(each ->
                each.version() == version.version()
                    && each.status().state() == ReleaseState.RELEASED);
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    String name = image.get().name();
    ImageReference chosen = chosen();
    List<VersionSummary> before = library.versions(name);
    int number;
    if (chosen == null) {
      library.unsetDefault(name);
      number = library.versions(name).getLast().version();
    } else {
      Integer specified = chosen.version();
      number = specified != null ? specified : library.show(chosen).summary().version();
      offerAfterRemoval(library, name, number);
      library.setDefault(name, number);
    }
    before.stream()
        .filter(each -> each.version() == number)
        .flatMap(each -> StatusReport.objection(each.status()).stream())
        .forEach(objection ->
            program.note(name + "@" + number + " is now the default, although it " + objection));
    if (library.versions(name).stream().anyMatch(each -> isWithdrawnUpdate(each, before))) {
      program.hint(
          "'patch' keeps the withdrawn package versions out until you give it --retry; any other"
              + " update moves the pin");
    }
    CloudReport.afterChange(library, name, number).ifPresent(program::hint);
    boolean isPinned = chosen != null && library.image(name).pinned();
    String outcome =
        chosen == null
            ? "unpinned: '%1$s' follows the newest version, now %1$s@%2$d"
            : isPinned
                ? "pinned '%1$s' to %1$s@%2$d; to follow new versions, run 'intarsia default %1$s"
                    + " newest'"
                : "unpinned: '%1$s' is back at %1$s@%2$d, and follows new versions again";
    printReport(
        () -> new DefaultJson(name, number, isPinned),
        text -> text.line(outcome.formatted(name, number)));
    return ExitStatus.DONE;
  }

  private record DefaultJson(String image, int defaultVersion, boolean pinned) {}
}
