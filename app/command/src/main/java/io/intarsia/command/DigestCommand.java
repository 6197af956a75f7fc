package io.intarsia.command;

import io.intarsia.command.terminal.Arguments;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;

/** {@code intarsia digest}. */
final class DigestCommand extends LibraryCommand {
  private final Word<ImageReference> image = imageParameter();

  private final Word<Integer> disk =
      option(
          described("--disk", "N", "The disk to hash, numbered from 0. Default: ${DEFAULT-VALUE}.")
              .converters(Arguments.number(0, "a disk number, starting at 0"))
              .defaultValue("0"));

  DigestCommand(Intarsia program) {
    super(
        program,
        "digest",
        "Print the SHA-256 of a version's raw disk.",
        "The checksum is computed on first use" + " and then cached.");
    examples("intarsia digest debian", "intarsia digest debian@1");
  }

  @Override
  protected int run(Library library) throws IOException {
    String sha256 = library.digest(image.get(), disk.get(), program.progress());
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object().put("image", image.get().name()).put("sha256", sha256).endObject();
      }
    } else {
      try (TextOutput text = text()) {
        text.line(sha256 + "  " + image.get());
      }
    }
    return ExitStatus.DONE;
  }
}
