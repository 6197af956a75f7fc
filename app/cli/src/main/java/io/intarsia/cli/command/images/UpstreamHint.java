package io.intarsia.cli.command.images;

import io.intarsia.bytes.text.ShellQuoting;
import io.intarsia.command.Intarsia;
import io.intarsia.command.table.CommandType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.store.error.NoSuchStoreException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Points to {@code checkin --upstream} when a missing image or file is one that it downloads. */
public record UpstreamHint(Intarsia program) {
  /** Returns the failure of the running command, with a better message if the hint applies. */
  public Exception addTo(Exception failure) {
    if (!(failure instanceof NoSuchStoreException || failure instanceof NoSuchVersionException)) {
      return failure;
    }
    for (PositionalParamSpec parameter :
        program.running().getCommandSpec().positionalParameters()) {
      if (parameter.paramLabel().startsWith("NAME[@V]") && !parameter.stringValues().isEmpty()) {
        return forImage(parameter.stringValues().getFirst().split("[@:]", 2)[0], failure);
      }
    }
    return failure;
  }

  private Exception forImage(String name, Exception failure) {
    String message = String.valueOf(failure.getMessage());
    String missing = "there is no image '" + name + "'";
    boolean lacksStore = failure instanceof NoSuchStoreException;
    if (!lacksStore && !message.startsWith(missing + ";")) {
      return failure; // another image, or only a version, is missing
    }
    try {
      if (!Upstreams.namesIfReadable(program).contains(name)) {
        return CommandType.running(program) == CommandType.RUN && !message.endsWith("?")
            ? new LibraryException(
                message + "; 'intarsia upstreams' lists images to download", failure)
            : failure;
      }
      // A check-in creates only the default store.
      boolean needsInit = lacksStore && program.stores().storeOption() != null;
      return new LibraryException((needsInit ? message : missing) + download(name), failure);
    } catch (IOException e) {
      return failure;
    }
  }

  /** The end of a message about the FILE of a check-in; empty if it names no upstream image. */
  String forFile(String file, String image) {
    try {
      if (Upstreams.namesIfReadable(program).contains(file)) {
        return image.equals(file) ? download(file) : download(file, image);
      }
      return Upstreams.read(program).resembles(file)
          ? "; to download an image, use --upstream with a name from 'intarsia upstreams'"
          : "";
    } catch (IOException e) {
      return ""; // the message is complete without the hint
    }
  }

  private String download(String... names) throws IOException {
    List<String> words = new ArrayList<>(List.of("intarsia"));
    words.addAll(program.stores().options());
    words.addAll(List.of("checkin", "--upstream"));
    words.addAll(List.of(names));
    return "; to download the upstream image, run '" + ShellQuoting.of(words) + "'";
  }
}
