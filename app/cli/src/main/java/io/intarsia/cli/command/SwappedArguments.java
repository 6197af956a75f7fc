package io.intarsia.cli.command;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.remote.protocol.Failure;
import java.io.File;
import java.nio.file.NoSuchFileException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;

/** Points out the order of the arguments when a file is given in place of an image's name. */
public final class SwappedArguments {
  private SwappedArguments() {}

  /** The end of the message about an invalid argument; empty if the hint does not apply. */
  public static String hint(ParameterException invalid) {
    ArgSpec argument = invalid.getArgSpec();
    return argument == null
        ? ""
        : hint(invalid.getCommandLine(), argument, String.valueOf(invalid.getValue()));
  }

  private static String hint(CommandLine command, ArgSpec argument, String value) {
    List<String> labels =
        command.getCommandSpec().positionalParameters().stream().map(ArgSpec::paramLabel).toList();
    boolean isName = argument.isPositional() && argument.paramLabel().matches("NAME(\\[@V])?");
    boolean looksLikeFile =
        value.matches("(?i).*(/.*|\\.(raw|img|iso|qcow2?|vmdk|vdi|vhdx?|ova))")
            || new File(value).isFile();
    return isName && looksLikeFile && labels.contains("FILE")
        ? "; the arguments may be swapped: expected " + String.join(" ", labels)
        : "";
  }

  /** Returns the failure of a command, with the hint if an image or a file is missing. */
  public static Exception addTo(Exception failure, CommandLine command) {
    if (failure instanceof NoSuchVersionException || failure instanceof NoSuchFileException) {
      for (ArgSpec argument : command.getCommandSpec().positionalParameters()) {
        String hint = hint(command, argument, String.join("", argument.stringValues()));
        if (!hint.isEmpty()) {
          return new LibraryException(Failure.of(failure).message() + hint, failure);
        }
      }
    }
    return failure;
  }
}
