package io.intarsia.cli.command.other;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.cli.command.StoreLocator;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.table.CommandType;
import io.intarsia.command.table.Commands;
import io.intarsia.command.terminal.Streams;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.reference.PathReference;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveService;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import picocli.CommandLine;

/** Looks up names for shell completion. Any failure yields an empty list. */
final class KnownNames {
  private static final String SECONDS = "INTARSIA_COMPLETE_SECONDS";
  private static final int DEFAULT_SECONDS = 3;

  private final List<String> storeOptions;
  private final Map<String, String> environment;

  /**
   * @param storeOptions {@code --store} and {@code --key-file}, if present on the command line
   */
  KnownNames(List<String> storeOptions, Map<String, String> environment) {
    this.storeOptions = storeOptions;
    this.environment = new HashMap<>(environment);
    this.environment.remove("INTARSIA_KEY_COMMAND"); // it may ask for a passphrase
  }

  /** Returns image names, with versions if {@code typed} contains an {@code @}. */
  List<String> images(String typed) {
    int at = typed.indexOf('@');
    if (at < 0) {
      return lookUp(library -> library.list().stream().map(ImageSummary::name).toList());
    }
    return lookUp(library ->
        library.versions(typed.substring(0, at)).stream()
            .map(version -> version.image() + "@" + version.version())
            .toList());
  }

  /**
   * Returns the entries of a directory such as {@code web:/etc/}; subdirectories end in a slash.
   */
  List<String> paths(String directory) {
    return lookUp(library -> {
      List<String> paths = new ArrayList<>();
      library.ls(
          PathReference.parse(NameBytes.encode(directory)),
          false,
          file -> {
            String path = new String(file.path(), StandardCharsets.UTF_8);
            String name = path.substring(path.lastIndexOf('/') + 1);
            paths.add(directory + name + (file.type() == FileType.DIRECTORY ? "/" : ""));
          });
      return paths.stream().skip(1).toList(); // the directory itself comes first
    });
  }

  List<String> liveImages() {
    return lookUp(library -> {
      try (LiveService live = LiveService.of(library)) {
        return live.list().stream().map(LiveImage::name).toList();
      }
    });
  }

  /** Only a local, read-only connection is certain not to ask for a password. */
  List<String> vms(Virsh virsh) {
    if (!virsh.uri().matches("[a-z]+(\\+unix)?:///.*")) {
      return List.of();
    }
    return collect(names -> {
      try {
        names.addAll(virsh.lines("--readonly", "list", "--all", "--name"));
      } catch (IOException e) {
        // libvirt is not available
      }
    });
  }

  private List<String> lookUp(Query query) {
    return collect(names -> run(query, names));
  }

  /** On timeout the lookup thread is abandoned; the process is about to exit anyway. */
  private List<String> collect(Consumer<List<String>> lookup) {
    List<String> names = new CopyOnWriteArrayList<>();
    try {
      Thread.ofPlatform().daemon().name("names").start(() -> lookup.accept(names)).join(timeout());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return List.copyOf(names);
  }

  private Duration timeout() {
    String value = environment.getOrDefault(SECONDS, "");
    return Duration.ofSeconds(
        value.matches("\\d{1,4}") ? Integer.parseInt(value) : DEFAULT_SECONDS);
  }

  private void run(Query query, List<String> names) {
    Streams silent = Streams.silent(OutputStream.nullOutputStream(), environment);
    List<String> words = new ArrayList<>(List.of(CommandType.COMPLETION.word));
    words.addAll(storeOptions);
    String[] args = words.toArray(String[]::new);
    Commands commands =
        (type, program) ->
            type == CommandType.COMPLETION ? new QueryCommand(program, query, names) : null;
    CommandLine line = commands.line(new Intarsia(silent, new StoreLocator()), args);
    line.setExpandAtFiles(false);
    line.setExecutionExceptionHandler((_, _, _) -> ExitStatus.FAILED);
    line.setParameterExceptionHandler((_, _) -> ExitStatus.WRONG_USAGE);
    line.execute(args);
  }

  private interface Query {
    List<String> run(LibraryServices library) throws IOException;
  }

  /** A command, so that the store is opened in the usual way. */
  private static final class QueryCommand extends LibraryCommand {
    private final Query query;
    private final List<String> names;

    QueryCommand(Intarsia program, Query query, List<String> names) {
      super(program);
      this.query = query;
      this.names = names;
    }

    @Override
    protected int run(LibraryServices library) throws IOException {
      names.addAll(query.run(library));
      return ExitStatus.DONE;
    }
  }
}
