package io.intarsia.maintain.edit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of an edit.
 *
 * @param inside whether to chroot into the image, instead of only running in its root directory
 * @param part the place to mount alone, as {@code show} lists it; null for the whole system
 * @param message for the version; null to use the command
 * @param keepDefault whether to keep the current default version
 * @param keepsOutput whether to redirect the command's standard output to standard error
 */
public record EditRequest(
    List<String> command,
    boolean inside,
    @Nullable String part,
    @Nullable String message,
    boolean keepDefault,
    boolean keepsOutput) {
  public EditRequest {
    command = List.copyOf(command);
  }

  String messageOrCommand() {
    return message == null ? String.join(" ", command) : message;
  }
}
