package io.intarsia.maintain.backend.vm;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that a program of the host needs in order to run in the VM. */
final class HostFiles {
  private static final Pattern LIBRARY = Pattern.compile("(/\\S+) \\(0x");

  private HostFiles() {}

  static Path program(String name, HostPackage provider) throws LibraryException {
    provider.require(name);
    return program(name);
  }

  static Path program(String name) throws LibraryException {
    return Stream.of((System.getenv("PATH") + ":/usr/sbin:/sbin").split(":", -1))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new LibraryException(name + " is not installed"));
  }

  /** The shared libraries of programs, under the names by which the loader looks for them. */
  static List<Path> libraries(Collection<Path> programs) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", "-u", "LD_PRELOAD"));
    command.addAll(List.of("-u", "LD_LIBRARY_PATH", "ldd"));
    programs.forEach(program -> command.add(program.toString()));
    String output = HostProgram.attempt(command).output(); // it fails for a static program
    return LIBRARY
        .matcher(output)
        .results()
        .map(each -> Path.of(each.group(1)))
        .distinct()
        .toList();
  }
}
