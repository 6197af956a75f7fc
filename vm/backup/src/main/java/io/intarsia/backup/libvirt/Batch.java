package io.intarsia.backup.libvirt;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Commands that share one {@code virsh} process, since starting it costs more than most commands.
 * They run in order when the first reply is needed. virsh does not say which of them failed, and it
 * may print mere warnings. So if it prints anything on standard error, each command without output
 * runs again, alone. Not thread-safe.
 */
public final class Batch {
  private final Virsh virsh;
  private final List<String> commands = new ArrayList<>();
  private @Nullable List<Optional<String>> outputs;

  /** The outcome of one command, as from {@link Virsh#run}. */
  @FunctionalInterface
  public interface Reply<T> {
    T get() throws IOException;
  }

  public Batch(Virsh virsh) {
    this.virsh = virsh;
  }

  /** Adds a command that prints its result or is harmless to repeat. If too late, it runs alone. */
  public Reply<String> add(String... words) {
    DebugLog.event("queued for virsh: {}", DebugLog.name(words[0]));
    int number = commands.size();
    commands.add(Stream.of(words).map(Batch::quote).collect(Collectors.joining(" ")));
    return () -> {
      if (outputs == null) {
        outputs = runAll();
      }
      Optional<String> output = number < outputs.size() ? outputs.get(number) : Optional.empty();
      return output.isPresent() ? output.get() : virsh.run(words);
    };
  }

  private static String quote(String word) {
    return word.matches("[\\w-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** The output of each command, except for those that may have failed. */
  private List<Optional<String>> runAll() throws IOException {
    String separator = "end-" + UUID.randomUUID();
    HostProgram.Outcome outcome =
        virsh.runScript(String.join("; echo " + separator + "; ", commands));
    boolean isClean = outcome.status() == 0 && outcome.errors().isBlank();
    List<Optional<String>> parts = new ArrayList<>();
    for (String part : outcome.output().split(separator, -1)) {
      parts.add(isClean || !part.isBlank() ? Optional.of(part.strip()) : Optional.empty());
    }
    if (outcome.status() != 0) {
      parts.removeLast(); // virsh may have died in the middle of it
    }
    return parts.size() <= commands.size() ? parts : List.of();
  }
}
