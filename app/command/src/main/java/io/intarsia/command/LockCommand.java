package io.intarsia.command;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Word;
import io.intarsia.library.Library;
import java.io.IOException;

/** {@code intarsia lock}. */
final class LockCommand extends LibraryCommand {
  private final Word<String> name = nameParameter();
  private final Word<String> reason =
      option("--reason", "TEXT", "Why, for those whom the lock refuses.");
  private final Word<Boolean> mine =
      flag("--mine", "You can go on to add versions; only others cannot.");

  LockCommand(Intarsia program) {
    super(
        program,
        "lock",
        "Locks an image: it takes no new version, and none of its versions can be removed.",
        "Who locked it can unlock it, and who has the right 'admin' to it.");
    examples(
        "intarsia lock debian", "intarsia lock debian --mine --reason \"upgrade until Friday\"");
  }

  @Override
  protected int run(Library library) throws IOException {
    library.lock(name.get(), reason.orNull(), mine.get());
    if (program.json()) {
      try (JsonOutput json = json()) {
        json.object().put("image", name.get()).put("locked", true).endObject();
      }
    }
    return ExitStatus.DONE;
  }
}
