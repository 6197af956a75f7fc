package io.intarsia.boot.qemu;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps the last MiB of a console as plain text, and watches it for signals. Thread-safe. */
public final class ConsoleLog {
  /** A possible {@link #failure}. */
  public static final String PANIC = "kernel panic";

  private static final int MAX_CHARS = 1 << 20;
  private static final int MAX_LINE_BYTES = 1000;
  private static final Pattern CONTROL =
      Pattern.compile("\\e(\\[[0-?]*[ -/]*[@-~]?|[]P][^\\a\\e]*|.)?|[\\p{Cc}\\p{Cf}&&[^\\t]]");

  private record Marker(Pattern pattern, String meaning) {
    Marker(String pattern, String meaning) {
      this(Pattern.compile(pattern), meaning);
    }
  }

  private static final List<Marker> FAILURES =
      List.of(
          new Marker(
              "No bootable (device|option)|Missing operating system|BOOTMGR is missing"
                  + "|Operating [Ss]ystem not found|This is not a bootable disk",
              "no bootable device"),
          new Marker(
              "^Shell> |UEFI Interactive Shell", "no bootable device: the UEFI shell started"),
          new Marker(
              "^ *grub( rescue)?>|you need to load the kernel first",
              "GRUB could not load a kernel"),
          new Marker("Kernel panic - not syncing", PANIC),
          new Marker("^\\(initramfs\\)", "the initramfs could not mount the root file system"),
          new Marker(
              "(You are in|Entering) (emergency|rescue) mode|Reached target .*Emergency Mode"
                  + "|Give root password for maintenance|Cannot open access to console",
              "emergency mode"),
          new Marker(
              "Dependency failed for .*Local File Systems"
                  + "|See 'systemctl status systemd-remount-fs",
              "a file system in /etc/fstab could not be mounted"));

  private static final List<Marker> SUCCESSES =
      List.of(
          new Marker("^(?!Last )([\\w.()-]+ )?login: ", "login prompt"),
          new Marker(
              "Reached target .*(Multi-User System|Graphical Interface)",
              "systemd reached its default target"));

  private final StringBuilder text = new StringBuilder();
  private final byte[] line = new byte[MAX_LINE_BYTES];
  private int lineBytes;
  private @Nullable String failure;
  private @Nullable String success;

  synchronized void append(byte[] bytes, int length) {
    for (int i = 0; i < length; i++) {
      if (bytes[i] == '\n' || lineBytes == line.length) {
        text.append(examineLine()).append('\n');
        lineBytes = 0;
      }
      if (bytes[i] != '\n') {
        line[lineBytes++] = bytes[i];
      }
    }
    if (text.length() > 2 * MAX_CHARS) {
      text.delete(0, text.length() - MAX_CHARS);
    }
  }

  /** Why the boot has failed; null if nothing shows that. */
  public synchronized @Nullable String failure() {
    examineLine(); // prompts do not end their line
    return failure;
  }

  /** What shows that the system is up; null if nothing does. A failure overrides it. */
  public synchronized @Nullable String success() {
    examineLine();
    return success;
  }

  /** Forgets the signals of an earlier boot, and ends its last line, which may be a prompt. */
  public synchronized void forgetSignals() {
    append(new byte[] {'\n'}, 1);
    failure = null;
    success = null;
  }

  /** The output without control characters, which makes it safe to print. */
  public synchronized String text() {
    return text.substring(Math.max(0, text.length() - MAX_CHARS)) + examineLine();
  }

  /** The last lines that are not blank, without the register dump that follows a kernel panic. */
  public synchronized List<String> lastLines(int count) {
    List<String> lines = text().lines().filter(each -> !each.isBlank()).toList();
    int end = lines.size();
    if (PANIC.equals(failure())) {
      for (int i = 0; i < lines.size(); i++) {
        if (PANIC.equals(find(FAILURES, lines.get(i))) && !lines.get(i).contains("---[ end")) {
          end = i + 1;
        }
      }
    }
    return lines.subList(Math.max(0, end - count), end);
  }

  private String examineLine() {
    String plain =
        CONTROL.matcher(new String(line, 0, lineBytes, StandardCharsets.UTF_8)).replaceAll("");
    failure = failure == null ? find(FAILURES, plain) : failure;
    success = success == null ? find(SUCCESSES, plain) : success;
    return plain;
  }

  private static @Nullable String find(List<Marker> markers, String line) {
    for (Marker marker : markers) {
      if (marker.pattern.matcher(line).find()) {
        return marker.meaning;
      }
    }
    return null;
  }
}
