package io.intarsia.cli.doctor;

import io.intarsia.cli.command.modify.PatchCommand;
import io.intarsia.command.Intarsia;
import io.intarsia.command.table.Commands;
import io.intarsia.command.terminal.Streams;
import io.intarsia.nightly.settings.ServiceVariables;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The program as a timer runs it: with the job's variables, and without a terminal. */
final class JobProgram {
  private static final Path PATCH_VARIABLES = Path.of("/etc/default/intarsia-patch");

  private JobProgram() {}

  static Intarsia of(Intarsia doctor, Map<String, String> environment) {
    return new Intarsia(
        Streams.silent(OutputStream.nullOutputStream(), environment),
        (named, _) -> doctor.stores().place(named));
  }

  /** The timer runs as root, so other users' own variables apply to their checks. */
  static Intarsia ofPatchTimer(Intarsia doctor) throws IOException {
    Map<String, String> own = doctor.streams().environment();
    boolean isRoot = "root".equals(System.getProperty("user.name"));
    return of(doctor, isRoot ? environment(own, PATCH_VARIABLES) : own);
  }

  /** The command that the patch timer runs, with its options parsed. */
  static PatchCommand patchCommand(Intarsia timer) throws IOException {
    Map<String, String> environment = timer.streams().environment();
    List<String> words = new ArrayList<>(List.of("patch"));
    words.addAll(ServiceVariables.words(environment.getOrDefault("PATCH_OPTIONS", "--all")));
    String[] arguments = words.toArray(String[]::new);
    PatchCommand patch = new PatchCommand(timer);
    Commands commands = (_, _) -> patch;
    commands.line(timer, arguments).parseArgs(arguments);
    return patch;
  }

  /** If the file exists, it replaces Intarsia's variables, since a timer inherits none. */
  static Map<String, String> environment(Map<String, String> own, Path file) throws IOException {
    Map<String, String> environment = new HashMap<>(own);
    if (Files.exists(file)) {
      environment.keySet().removeIf(name -> name.startsWith("INTARSIA_"));
      environment.putAll(ServiceVariables.read(file));
    }
    return environment;
  }
}
