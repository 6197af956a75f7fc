package io.intarsia.maintain.edit;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to do with an image.
 *
 * @param command the program and its arguments
 * @param inside whether it runs with the image's root as its {@code /}; else in that directory
 * @param part to mount alone, as {@code show} lists it; null for the system
 * @param message to keep with the version; null for the command
 * @param keepDefault whether the bare name goes on meaning the version that it meant before
 * @param keepsOutput whether the command's output goes where its errors go, and leaves standard
 *     output to this program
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

  /** The message of the version. */
  String messageOrCommand() {
    return message == null ? String.join(" ", command) : message;
  }
}
