package io.intarsia.cli.command.vms;

import io.intarsia.boot.login.RunningVm;
import io.intarsia.boot.login.UserFiles;
import io.intarsia.cli.command.BootArtifacts;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.util.List;

/** A command for a VM that {@code run} has started. */
abstract class RunningVmCommand extends LibraryCommand {
  static final String LIVE = "live/";

  RunningVmCommand(Intarsia program, String... description) {
    super(program, description);
    withoutJson();
    withoutOtherStoreWarning();
  }

  protected final Argument<String> vmParameter() {
    return parameter(
        "LIVE", RunningVmCommand::liveName, "The VM's live image, as 'intarsia live' lists it.");
  }

  /** Accepts both NAME and live/NAME. */
  static String liveName(String text) {
    return Converters.name(text.startsWith(LIVE) ? text.substring(LIVE.length()) : text);
  }

  /** Returns the words of a command for the guest, which must follow "--". */
  static List<String> commandWords(Intarsia program, List<String> words) {
    List<String> given = program.line().getParseResult().originalArgs();
    int end = given.indexOf("--");
    if (words.size() > (end < 0 ? 0 : given.size() - end - 1)) {
      throw program.wrongUsage(
          "put '--' before the command, as in '%s debian -- uname -r'"
              .formatted(program.running().getCommandName()));
    }
    return words;
  }

  protected final UserFiles userFiles(LibraryServices library, String name) throws IOException {
    return UserFiles.of(BootArtifacts.vmDirectory(program), library, name);
  }

  protected final void printLine(String line) throws IOException {
    try (TextOutput text = text()) {
      text.line(line);
    }
  }

  protected final RunningVm find(LibraryServices library, String name) throws IOException {
    return RunningVm.find(library, name, program::note);
  }

  @Override
  protected final LibraryServices open() throws IOException {
    if (program.stores().server() != null) {
      throw new LibraryException(
          "this command needs direct access to the store; run it on the host of the VM");
    }
    return super.open();
  }
}
