package io.intarsia.maintain.edit;

import io.intarsia.library.defaults.ReleaseRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.live.CommitRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The options of an edit.
 *
 * @param size the disk's new size, applied before the command runs; null to keep it
 * @param command empty for none
 * @param commandLabel stands for the command in the message; see {@link CommandLabel}
 * @param logins added after the command, which may create their users
 * @param part the place to mount alone, as {@code show} lists it; null for the whole system
 * @param target the image to add the version to; null for the image that is edited
 * @param message for the version; null to describe the changes
 * @param release whether to hold the version back, or to replace the current release
 * @param keepsHostKeys whether new SSH host keys stay in the image
 * @param redirectsOutput whether to redirect the command's standard output to standard error
 */
public record EditRequest(
    @Nullable NewSize size,
    List<String> command,
    Supplier<String> commandLabel,
    List<Login> logins,
    Access access,
    @Nullable String part,
    @Nullable String target,
    @Nullable String message,
    ReleaseRequest release,
    boolean keepsHostKeys,
    boolean redirectsOutput) {
  public EditRequest {
    command = List.copyOf(command);
    logins = List.copyOf(logins);
  }

  /** How the command gets at the image. */
  public enum Access {
    /** It runs on the host, in the root directory of the mounted image. */
    DIRECTORY,
    CHROOT,
    /** It gets the disks as files. The request then has no size, logins or part. */
    DISKS
  }

  static void requireSuccess(int status) throws LibraryException {
    if (status != 0) {
      throw new LibraryException(
          "the command exited with status " + status + "; the image was not changed");
    }
  }

  boolean keepDefault() {
    return release.hold() != null;
  }

  CommitRequest commit(ImageReference edited) {
    return new CommitRequest(target, messageOrCommand(), null, keepDefault())
        .withRelease(releaseOf(edited));
  }

  /** An edit of another image builds its target afresh. */
  ReleaseRequest releaseOf(ImageReference edited) {
    return target == null || target.equals(edited.name())
        ? releaseWithCommand()
        : releaseWithCommand().withRecipe(description());
  }

  private ReleaseRequest releaseWithCommand() {
    return release.command() != null ? release : release.withCommand(identity());
  }

  private String identity() {
    return "%s; %s%s".formatted(description(), access, part == null ? "" : " " + part);
  }

  /** Release 0.9.0 has the command's hash only in its default message. */
  boolean hasMade(VersionDetails version) {
    return version.command() == null
        ? description().equals(version.summary().message())
        : identity().equals(version.command());
  }

  /**
   * The part that a retry must repeat, because the recorded command does not identify keys and
   * passwords.
   */
  EditRequest onlyLogins() {
    return new EditRequest(
        null,
        List.of(),
        commandLabel,
        logins,
        access,
        part,
        target,
        messageOrCommand(),
        releaseWithCommand(),
        keepsHostKeys,
        redirectsOutput);
  }

  String messageOrCommand() {
    return message == null ? description() : message;
  }

  private String description() {
    List<String> steps = new ArrayList<>();
    if (size != null) {
      steps.add(size.description());
    }
    if (!command.isEmpty()) {
      steps.add(commandLabel.get());
    }
    logins.stream().map(Login::description).distinct().forEach(steps::add);
    return String.join("; ", steps);
  }
}
