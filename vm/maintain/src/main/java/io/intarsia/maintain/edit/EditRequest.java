package io.intarsia.maintain.edit;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of an edit.
 *
 * @param size the disk's new size, applied before the command runs; null to keep it
 * @param command empty for none
 * @param logins added after the command, which may create their users
 * @param inside whether to chroot into the image, instead of only running in its root directory
 * @param part the place to mount alone, as {@code show} lists it; null for the whole system
 * @param target the image to add the version to; null for the image that is edited
 * @param message for the version; null to describe the changes
 * @param keepDefault whether to keep the current default version
 * @param redirectsOutput whether to redirect the command's standard output to standard error
 */
public record EditRequest(
    @Nullable NewSize size,
    List<String> command,
    List<Login> logins,
    boolean inside,
    @Nullable String part,
    @Nullable String target,
    @Nullable String message,
    boolean keepDefault,
    boolean redirectsOutput) {
  public EditRequest {
    command = List.copyOf(command);
    logins = List.copyOf(logins);
  }

  /**
   * The part that a retry must repeat, because the version's message does not identify keys and
   * passwords.
   */
  EditRequest onlyLogins() {
    return new EditRequest(
        null,
        List.of(),
        logins,
        inside,
        part,
        target,
        messageOrCommand(),
        keepDefault,
        redirectsOutput);
  }

  String messageOrCommand() {
    if (message != null) {
      return message;
    }
    List<String> steps = new ArrayList<>();
    if (size != null) {
      steps.add(size.description());
    }
    if (!command.isEmpty()) {
      steps.add(String.join(" ", command));
    }
    logins.stream().map(Login::description).distinct().forEach(steps::add);
    return String.join("; ", steps);
  }
}
