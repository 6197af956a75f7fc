package io.intarsia.nightly;

import io.intarsia.backup.take.Vm;
import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this host from running two jobs on one store. The file is empty unless a job is running or
 * was killed; it then lists the VMs that the job was working on.
 */
public final class JobLock implements AutoCloseable {
  private static final String RUNNING = "running";
  private static final String PARTIAL = "partial";

  /** Locked by the whole job, even while it waits for a partial run. */
  private static final int JOB_BYTE = 0;

  /** Locked by the run that is at work. */
  private static final int WORK_BYTE = 1;

  /** Unlike a channel, it is not closed when a thread is interrupted. */
  private final RandomAccessFile file;

  private final boolean isPartial;

  private JobLock(RandomAccessFile file, boolean isPartial) {
    this.isPartial = isPartial;
    this.file = file;
  }

  /** Returns null if another job holds the lock. */
  public static @Nullable JobLock tryLock(String store, Map<String, String> environment)
      throws IOException {
    return tryLock(store, environment, false, () -> false);
  }

  /**
   * @param isPartial whether the run backs up only some VMs
   * @param pause is called while a partial run holds the lock, and returns whether to try again
   */
  public static @Nullable JobLock tryLock(
      String store, Map<String, String> environment, boolean isPartial, BooleanSupplier pause)
      throws IOException {
    Path directory =
        Files.isWritable(Path.of("/run"))
            ? Path.of("/run/intarsia-nightly")
            : Path.of(environment.getOrDefault("HOME", "/"), ".local/state/intarsia/nightly");
    String name = UUID.nameUUIDFromBytes(store.getBytes(StandardCharsets.UTF_8)) + ".lock";
    Path path = Files.createDirectories(directory).resolve(name);
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    try {
      // Anyone who can read the file can lock it.
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
      if (isPartial || tryLockByte(file, JOB_BYTE)) {
        do {
          if (tryLockByte(file, WORK_BYTE)) {
            return new JobLock(file, isPartial);
          }
        } while (!isPartial && pause.getAsBoolean());
      }
    } catch (IOException e) {
      file.close();
      throw e;
    }
    file.close();
    return null;
  }

  private static boolean tryLockByte(RandomAccessFile file, int position) throws IOException {
    try {
      return file.getChannel().tryLock(position, 1, false) != null;
    } catch (OverlappingFileLockException e) {
      return false; // another thread holds it
    }
  }

  /** Whether the {@link #leftovers} are those of a partial run. */
  public synchronized boolean wasPartial() throws IOException {
    file.seek(0);
    return PARTIAL.equals(file.readLine());
  }

  /** The VMs that a killed job was working on; null if the last job ended in order. */
  public synchronized @Nullable List<Vm> leftovers() throws IOException {
    byte[] bytes = new byte[Math.toIntExact(file.length())];
    file.seek(0);
    file.readFully(bytes);
    return bytes.length == 0
        ? null
        : new String(bytes, StandardCharsets.UTF_8)
            .lines()
            .map(line -> line.split(" ", 2))
            .filter(words -> words.length == 2)
            .map(words -> new Vm(words[0], words[1]))
            .toList();
  }

  /** Marks the job as unfinished until {@link #markEnded}. */
  public void markRunning(List<Vm> active) {
    StringBuilder text = new StringBuilder((isPartial ? PARTIAL : RUNNING) + "\n");
    active.forEach(vm -> text.append(vm.uuid()).append(' ').append(vm.name()).append('\n'));
    write(text.toString());
  }

  public void markEnded() {
    write("");
  }

  private synchronized void write(String text) {
    try {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      file.seek(0);
      file.write(bytes);
      file.setLength(bytes.length);
    } catch (IOException e) {
      DebugLog.ignored("cannot save the job's state in its lock file", e);
      // The backups matter more. The next one also cleans up after a killed one.
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
