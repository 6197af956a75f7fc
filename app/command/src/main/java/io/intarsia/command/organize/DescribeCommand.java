package io.intarsia.command.organize;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.library.LibraryServices;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

public final class DescribeCommand extends LibraryCommand {
  private final Argument<String> name = nameParameter();
  private final Argument<String> description =
      parameter("TEXT", "The description. An empty string removes it.");

  public DescribeCommand(Intarsia program) {
    super(
        program,
        "Set the description of an image.",
        "The description is shown by 'list' and 'show'.");
    examples(
        "intarsia describe debian \"Base of all web servers\"", "intarsia describe debian \"\"");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    String text = description.get().isBlank() ? null : description.get().strip();
    library.describe(name.get(), text);
    printIfJson(() -> new DescribeJson(name.get(), text));
    return ExitStatus.DONE;
  }

  private record DescribeJson(String image, @Nullable String description) {}
}
