package io.intarsia.command.organize;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.images.UndeleteCommand.UndeleteJson;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** {@code intarsia protect} and {@code intarsia unprotect}. */
public final class ProtectCommand extends LibraryCommand {
  private final boolean protects;
  private final Argument<List<ImageReference>> versions =
      parameters("NAME@V", Converters::image, "One or more versions.");

  private ProtectCommand(Intarsia program, boolean protects, String... description) {
    super(program, description);
    this.protects = protects;
    synopsis("NAME@V...");
  }

  public static ProtectCommand protect(Intarsia program) {
    ProtectCommand command =
        new ProtectCommand(
            program,
            true,
            "Protect versions from retention and removal.",
            "A protected version cannot be removed until you run 'intarsia unprotect'. The --keep"
                + " options neither remove nor count it. You need the admin permission on the"
                + " image.",
            "Releases without this command can no longer open a store in which a version has been"
                + " protected.");
    command.examples("intarsia protect debian@1", "intarsia protect debian@1 debian@2");
    return command;
  }

  public static ProtectCommand unprotect(Intarsia program) {
    ProtectCommand command =
        new ProtectCommand(
            program,
            false,
            "Allow protected versions to be removed again.",
            "The next retention run may remove them. You need the admin permission on the image.");
    command.examples("intarsia unprotect debian@1");
    return command;
  }

  @Override
  protected void check() {
    refuseIf(
        versions.get().isEmpty() || !versions.get().stream().allMatch(ImageReference::hasVersion),
        "specify each version as NAME@V; 'intarsia versions NAME' lists them");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    List<ImageReference> updated = new ArrayList<>();
    int status = ExitStatus.DONE;
    for (ImageReference version : versions.get()) {
      try {
        updated.add(library.recovery().setProtected(version, protects));
      } catch (LibraryException e) {
        if (versions.get().size() == 1) {
          throw e;
        }
        program.note(String.valueOf(e.getMessage()));
        status = ExitStatus.FAILED;
      }
    }
    printReport(
        () ->
            new ProtectJson(
                updated.stream()
                    .map(each ->
                        new UndeleteJson(each.name(), Objects.requireNonNull(each.version())))
                    .toList(),
                protects),
        text -> {
          for (ImageReference each : updated) {
            text.line(each + (protects ? " is protected" : " is not protected"));
          }
        });
    return status;
  }

  /// @param versions the image and number of each version
  private record ProtectJson(List<UndeleteJson> versions, boolean isProtected) {}
}
