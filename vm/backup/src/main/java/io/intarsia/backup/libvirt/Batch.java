package io.intarsia.backup.libvirt;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Commands that share one {@code virsh} process, since starting it costs more than most commands.
 * They run in order when the first reply is needed. virsh does not say which of them failed, so
 * after a failure each reply runs its command again, alone. Not thread-safe.
 */
public final class Batch {
  private final Virsh virsh;
  private final List<String> commands = new ArrayList<>();
  private @Nullable List<String> outputs;

  /** The outcome of one command, as from {@link Virsh#run}. */
  @FunctionalInterface
  public interface Reply<T> {
    T get() throws IOException;
  }

  public Batch(Virsh virsh) {
    this.virsh = virsh;
  }

  /** Adds a command that is harmless to repeat. One that is added too late runs alone. */
  public Reply<String> add(String... words) {
    int number = commands.size();
    commands.add(Stream.of(words).map(Batch::quote).collect(Collectors.joining(" ")));
    return () -> {
      if (outputs == null) {
        outputs = runAll();
      }
      return number < outputs.size() ? outputs.get(number) : virsh.run(words);
    };
  }

  private static String quote(String word) {
    return word.matches("[\\w-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** The output of each command; empty if any of them failed. */
  private List<String> runAll() throws IOException {
    String separator = "end-" + UUID.randomUUID();
    String output = virsh.runScript(String.join("; echo " + separator + "; ", commands));
    List<String> parts =
        output == null
            ? List.of()
            : Stream.of(output.split(separator, -1)).map(String::strip).toList();
    return parts.size() == commands.size() ? parts : List.of();
  }
}
