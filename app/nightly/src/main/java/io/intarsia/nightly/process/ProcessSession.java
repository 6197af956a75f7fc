package io.intarsia.nightly.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A session leader and all that it has started, as /proc shows them. Not thread-safe. */
final class ProcessSession {
  /** More than keep-alive messages amount to. */
  private static final long MIN_THREAD_BYTES = 64 << 10;

  /** More than the commands of a polling loop print. */
  private static final long MIN_WRITTEN_BYTES = 1 << 20;

  /** What a shell reads itself is the output of the commands that it polls with. */
  private static final Set<String> SHELLS = Set.of("sh", "dash", "bash");

  private static final int SESSION_FIELD = 3;

  private final ProcessHandle leader;
  private final Set<ProcessHandle> ignored = new HashSet<>();
  private Map<Path, Counters> before = Map.of();
  private long threadBytes;
  private long writtenBytes;

  ProcessSession(ProcessHandle leader) {
    this.leader = leader;
  }

  /** The contents of an {@code io} file. Those of a process include its finished children. */
  private record Counters(long read, long written, long storage) {}

  /** The live processes of the session, whatever their process group. */
  List<ProcessHandle> members() {
    return ProcessHandle.allProcesses().filter(this::isMember).toList();
  }

  private boolean isMember(ProcessHandle process) {
    String stat = text(directory(process).resolve("stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
    return fields.length > SESSION_FIELD
        && !fields[0].equals("Z")
        && fields[SESSION_FIELD].equals(Long.toString(leader.pid()));
  }

  /** The members, and the descendants that have begun sessions of their own. */
  Set<ProcessHandle> all() {
    Set<ProcessHandle> all = new LinkedHashSet<>(members());
    leader.descendants().forEach(all::add);
    for (ProcessHandle process : ignored) {
      all.remove(process);
      process.descendants().forEach(all::remove);
    }
    return all;
  }

  /**
   * Leaves out the helpers that earlier work has left in sessions of their own, such as one that
   * keeps trying to thaw a guest. Their I/O is not progress.
   */
  void ignoreDetachedChildren() {
    leader.children().filter(child -> !isMember(child)).forEach(ignored::add);
  }

  /**
   * Whether data was transferred since this last returned true. Starting a program reads files too,
   * so reads count only if they reach a disk or come from a thread that was seen before.
   */
  boolean hasTransferredData() {
    Map<Path, Counters> now = new HashMap<>();
    long storageBytes = 0;
    for (ProcessHandle process : all()) {
      Path directory = directory(process);
      Counters whole = growth(directory, now);
      storageBytes += whole.storage;
      writtenBytes += whole.written;
      if (!SHELLS.contains(text(directory.resolve("comm")).strip())) {
        for (Path thread : threads(directory)) {
          Counters own = growth(thread, now);
          threadBytes += own.read + own.written;
        }
      }
    }
    before = now;
    if (storageBytes == 0 && threadBytes < MIN_THREAD_BYTES && writtenBytes < MIN_WRITTEN_BYTES) {
      return false;
    }
    threadBytes = 0;
    writtenBytes = 0;
    return true;
  }

  private Counters growth(Path directory, Map<Path, Counters> seen) {
    Map<String, Long> values = new HashMap<>();
    text(directory.resolve("io"))
        .lines()
        .map(line -> line.split(": ", 2))
        .forEach(pair -> values.put(pair[0], Long.parseLong(pair[1])));
    if (values.isEmpty()) {
      return new Counters(0, 0, 0);
    }
    Counters now =
        new Counters(
            values.getOrDefault("rchar", 0L),
            values.getOrDefault("wchar", 0L),
            values.getOrDefault("read_bytes", 0L) + values.getOrDefault("write_bytes", 0L));
    seen.put(directory, now);
    Counters old = before.getOrDefault(directory, now);
    return new Counters(now.read - old.read, now.written - old.written, now.storage - old.storage);
  }

  private static List<Path> threads(Path process) {
    try (Stream<Path> threads = Files.list(process.resolve("task"))) {
      return threads.toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of(); // the process has ended
    }
  }

  private static Path directory(ProcessHandle process) {
    return Path.of("/proc", Long.toString(process.pid()));
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return ""; // the process has ended, or belongs to another user
    }
  }
}
