package io.intarsia.library.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Identifies a process, so that others on its host can tell at once that it was killed. An identity
 * is the kernel's boot ID, the PID namespace, the PID and the start time, separated by spaces.
 */
public final class JobProcess {
  /** The index in /proc/PID/stat, counted from the field after the program's name. */
  private static final int START_TIME = 19;

  private JobProcess() {}

  /** The identity of this process; empty if /proc is not available. */
  public static String current() {
    return of(ProcessHandle.current().pid());
  }

  /** The identity of a process; empty if it has ended or is hidden. */
  public static String of(long pid) {
    try {
      return identity(Long.toString(pid));
    } catch (IOException e) {
      return "";
    }
  }

  /** Whether the process is known to have ended. That cannot be known on another host. */
  public static boolean hasEnded(String identity) {
    String[] words = identity.split(" ", -1);
    try {
      // If init is hidden, so are the processes of other users.
      if (words.length != 4
          || !words[2].matches("\\d+")
          || !identity.startsWith(namespace() + " ")
          || !Files.isReadable(Path.of("/proc/1/stat"))) {
        return false;
      }
    } catch (IOException e) {
      return false;
    }
    try {
      return !identity(words[2]).equals(identity);
    } catch (IOException e) {
      return e instanceof NoSuchFileException;
    }
  }

  /**
   * Whether the process ran in an earlier boot of this host. Host names are not unique, but a job
   * that still runs elsewhere is soon seen again.
   */
  static boolean predatesBoot(String identity, String host, Instant lastSeen) {
    try {
      String uptime = Files.readString(Path.of("/proc/uptime")).split("\\.", 2)[0];
      return host.equals(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip())
          && !identity.startsWith(bootId())
          && lastSeen.isBefore(Instant.now().minusSeconds(Long.parseLong(uptime)));
    } catch (IOException | NumberFormatException e) {
      return false;
    }
  }

  private static String identity(String pid) throws IOException {
    String stat = Files.readString(Path.of("/proc", pid, "stat"), StandardCharsets.ISO_8859_1);
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    boolean isZombie = fields[0].equals("Z");
    return namespace() + " " + pid + " " + (isZombie ? "ended" : fields[START_TIME]);
  }

  private static String namespace() throws IOException {
    return bootId() + " " + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
  }

  /** Changes whenever the host boots. */
  public static String bootId() throws IOException {
    return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
  }
}
