package io.intarsia.boot.qemu;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keeps the last MiB of a console as plain text, and watches it for signals. Thread-safe. */
public final class ConsoleLog {
  /** A possible {@link #failure}. */
  public static final String PANIC = "kernel panic";

  /** A possible {@link #failure}, which says nothing about the image. */
  public static final String OLD_PROCESSOR =
      "the guest needs a newer processor than this host provides; emulating x86-64-v3 needs QEMU 7.2 or later";

  private static final Pattern LACKS_PROCESSOR =
      Pattern.compile("CPU does not support x86-64-v|CPU ISA level is lower than required");
  private static final int HEAD_CHARS = 128 << 10;
  private static final int TAIL_CHARS = 768 << 10;
  private static final String PANIC_END = "---[ end";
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
  private long cutChars;
  private Signals signals = new Signals();

  /** The signals since the line with an early panic; null if there was none. */
  private @Nullable Signals afterPanic;

  /** What the lines of one boot show. */
  private static final class Signals {
    @Nullable String failure;
    @Nullable String success;
    boolean followsPanic;
    boolean earlyPanic;
    boolean oldProcessor;
    boolean fullDisk;

    void examine(String line) {
      if (failure == null && !(followsPanic && line.contains(PANIC_END))) {
        failure = find(FAILURES, line);
        earlyPanic = PANIC.equals(failure) && success == null;
      }
      success = success == null ? find(SUCCESSES, line) : success;
      oldProcessor |= success == null && LACKS_PROCESSOR.matcher(line).find();
      fullDisk |= line.contains("No space left on device");
    }
  }

  /** Removes the control characters from a console's output, and returns its last MiB. */
  public static String plainText(byte[] output) {
    ConsoleLog log = new ConsoleLog();
    log.append(output, output.length);
    return log.text();
  }

  synchronized void append(byte[] bytes, int length) {
    for (int i = 0; i < length; i++) {
      if (bytes[i] == '\n' || lineBytes == line.length) {
        text.append(examineLine()).append('\n');
        lineBytes = 0;
        if (signals.earlyPanic && afterPanic == null) {
          afterPanic = new Signals();
          afterPanic.followsPanic = true;
        }
      }
      if (bytes[i] != '\n') {
        line[lineBytes++] = bytes[i];
      }
    }
    if (text.length() > 2 * TAIL_CHARS) {
      cutMiddle();
    }
  }

  private void cutMiddle() {
    int end = text.length() - TAIL_CHARS;
    if (end > HEAD_CHARS) {
      cutChars += end - HEAD_CHARS;
      text.delete(HEAD_CHARS, end);
    }
  }

  /** Why the boot has failed; null if nothing shows that. */
  public synchronized @Nullable String failure() {
    examineLine(); // prompts do not end their line
    return signals.failure != null && signals.oldProcessor ? OLD_PROCESSOR : signals.failure;
  }

  /** What shows that the system is up; null if nothing does. A failure overrides it. */
  public synchronized @Nullable String success() {
    examineLine();
    return signals.success;
  }

  /** Whether the guest has reported that a file system is full. */
  public synchronized boolean showsFullDisk() {
    return signals.fullDisk;
  }

  /** Whether the kernel has panicked before the system was up. */
  synchronized boolean hasEarlyPanic() {
    return signals.earlyPanic;
  }

  /** Forgets an early panic, but not the signals that have followed it. */
  synchronized void forgetPanic() {
    if (afterPanic == null) {
      forgetSignals();
    } else {
      signals = afterPanic;
      afterPanic = null;
    }
  }

  /** Forgets the signals of an earlier boot, and ends its last line, which may be a prompt. */
  public synchronized void forgetSignals() {
    append(new byte[] {'\n'}, 1);
    signals = new Signals();
    afterPanic = null;
  }

  /** The output without control characters, which makes it safe to print. */
  public synchronized String text() {
    cutMiddle();
    StringBuilder all = new StringBuilder(text);
    if (cutChars > 0) {
      all.insert(HEAD_CHARS, "\n[" + cutChars + " characters were cut here]\n");
    }
    return all.append(examineLine()).toString();
  }

  /** The last lines that are not blank, without the register dump that follows a kernel panic. */
  public synchronized List<String> lastLines(int count) {
    List<String> lines = text().lines().filter(each -> !each.isBlank()).toList();
    int end = lines.size();
    if (PANIC.equals(signals.failure)) {
      for (int i = 0; i < lines.size(); i++) {
        if (PANIC.equals(find(FAILURES, lines.get(i))) && !lines.get(i).contains(PANIC_END)) {
          end = i + 1;
        }
      }
    }
    return lines.subList(Math.max(0, end - count), end);
  }

  /** A line without escape sequences and control characters. */
  public static String withoutControls(String line) {
    return CONTROL.matcher(line).replaceAll("");
  }

  private String examineLine() {
    String plain = withoutControls(new String(line, 0, lineBytes, StandardCharsets.UTF_8));
    signals.examine(plain);
    if (afterPanic != null) {
      afterPanic.examine(plain);
    }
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
