package io.intarsia.command;

import io.intarsia.library.error.LibraryException;
import java.util.Map;
import java.util.Set;

/** The commands that work on a mirror: those that read, or that write only to live images. */
final class MirrorCommands {
  static final String REPAIR_ADVICE =
      "a mirror cannot be repaired in place. If its store still exists, run 'intarsia mirror --verify 100%' there;"
          + " otherwise download it with 'intarsia --store DIR mirror --restore', and repair that copy";

  private static final Set<String> ALLOWED =
      Set.of(
          ("backups cat checkout clone compare config copy deploy digest discard exec extract inventory list live log ls"
                  + " mount nbd outdated packages provenance push resize restore run sbom scan search shell show similarity"
                  + " start stats stop test-boot verify versions")
              .split(" ", -1));

  private static final Map<String, String> WRITING_OPTIONS =
      Map.of(
          "backups",
          "--forget",
          "mount",
          "--live",
          "nbd",
          "--commit-on-close",
          "push",
          "--backups");

  private MirrorCommands() {}

  /** Refuses the running command, before it does any work, if it would change the store. */
  static void requireAllowed(Intarsia program, MirrorAddress mirror) throws LibraryException {
    String name = program.running().getCommandName();
    if (!ALLOWED.contains(name)) {
      throw new LibraryException(mirror.refusal("'" + name + "'"));
    }
    String option = WRITING_OPTIONS.get(name);
    if (option != null && program.running().getParseResult().hasMatchedOption(option)) {
      throw new LibraryException(mirror.refusal(option));
    }
  }
}
