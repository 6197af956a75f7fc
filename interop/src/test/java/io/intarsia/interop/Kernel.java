package io.intarsia.interop;

import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Mounts images, so that the kernel serves as the reference. Needs root and loop devices. */
public final class Kernel {
  private static final Duration PAUSE = Duration.ofMillis(50);
  private static final int UNMOUNT_ATTEMPTS = 200;

  /** Larger files go to {@link FileDigests}, which is faster for them than {@code sha256sum}. */
  private static final int SMALL_FILE_BYTES = 100_000;

  private Kernel() {}

  /**
   * Whether this process can mount images. A test that does less without must call {@link
   * #required}.
   */
  public static boolean mounts() {
    return Privilege.MOUNT.isAvailable();
  }

  /** Skips the rest of a test if this process cannot mount images. */
  public static void required() {
    Privilege.MOUNT.assume();
  }

  /** Retries, because concurrent mounts may race for the same free loop device. */
  private static Tool attemptMount(Path image, Path point, String type, String options) {
    Tool done = Tool.upTo(64, "mount", "-t", type, "-o", options, image, point);
    for (int attempt = 1; done.text().contains("loop device") && attempt < 10; attempt++) {
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      done = Tool.upTo(64, "mount", "-t", type, "-o", options, image, point);
    }
    return done;
  }

  /**
   * Mounts an image, runs an action in it, and unmounts it.
   *
   * @param options of mount, {@code loop} included
   */
  public static void mounted(Path image, String options, Consumer<Path> work) {
    mounted(image, "auto", options, work);
  }

  /**
   * Like {@link #mounted(Path, String, Consumer)}, with an explicit type.
   *
   * @param type of the file system, as mount takes it
   */
  public static void mounted(Path image, String type, String options, Consumer<Path> work) {
    Tool done = mountAndRun(image, type, options, work);
    if (done.status() != 0) {
      throw new AssertionError(
          "the kernel does not mount " + image + " with " + options + ": " + done.text());
    }
  }

  private static Tool mountAndRun(Path image, String type, String options, Consumer<Path> work) {
    try {
      Path point = Files.createTempDirectory("mounted");
      Tool done = attemptMount(image, point, type, options);
      if (done.status() == 0) {
        try {
          work.accept(point);
        } finally {
          unmount(point);
        }
      }
      Files.delete(point);
      return done;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Memory-mapped files keep the mount busy until they are garbage-collected. */
  private static void unmount(Path point) {
    Tool done = Tool.upTo(255, "umount", point);
    for (int attempt = 1; done.status() != 0; attempt++) {
      if (attempt == UNMOUNT_ATTEMPTS) {
        throw new AssertionError(point + " is not unmounted: " + done.text());
      }
      System.gc();
      LockSupport.parkNanos(PAUSE.toNanos());
      done = Tool.upTo(255, "umount", point);
    }
  }

  /**
   * Whether this kernel can mount the image. Use it to choose cases, never to leave out an
   * assertion.
   */
  public static boolean canMount(Path image, String options) {
    return mountAndRun(image, "auto", options, _ -> {}).status() == 0;
  }

  /** Everything in the image, by path. */
  public static Map<String, Entry> list(Path image, String options) {
    TreeMap<String, Entry> entries = new TreeMap<>();
    mounted(image, options, point -> entries.putAll(list(point)));
    return entries;
  }

  /** Everything below a directory, by path; the directory itself is {@code /}. */
  public static Map<String, Entry> list(Path root) {
    Map<String, String> digests = new HashMap<>();
    String small = "-" + (SMALL_FILE_BYTES + 1) + "c";
    String sums =
        bytes("find", root, "-type", "f", "-size", small, "-exec", "sha256sum", "-z", "{}", "+");
    for (String line : split(sums)) {
      digests.put(line.substring(66 + root.toString().length()), line.substring(0, 64));
    }
    Map<String, String> devices = new HashMap<>();
    String stats =
        bytes(
            "find",
            root,
            "(",
            "-type",
            "b",
            "-o",
            "-type",
            "c",
            ")",
            "-exec",
            "stat",
            "--printf=%t:%T:%n\\0",
            "{}",
            "+");
    for (String line : split(stats)) {
      String[] parts = line.split(":", 3);
      devices.put(
          parts[2].substring(root.toString().length()),
          Integer.parseInt(parts[0], 16) + ":" + Integer.parseInt(parts[1], 16));
    }
    TreeMap<String, Entry> entries = new TreeMap<>();
    String[] fields =
        split(bytes("find", root, "-printf", "%P\\0%y\\0%m\\0%U\\0%G\\0%s\\0%T@\\0%l\\0"));
    for (int i = 0; i + 7 < fields.length; i += 8) {
      String path = "/" + fields[i];
      String type = type(fields[i + 1]);
      if (type.equals("file") && Long.parseLong(fields[i + 5]) > SMALL_FILE_BYTES) {
        digests.put(path, sha256(root, fields[i]));
      }
      boolean sized = type.equals("file") || type.equals("symlink");
      entries.put(
          path,
          new Entry(
              type,
              String.format(Locale.ROOT, "%4s", fields[i + 2]).replace(' ', '0'),
              Long.parseLong(fields[i + 3]),
              Long.parseLong(fields[i + 4]),
              sized ? Long.parseLong(fields[i + 5]) : -1,
              time(fields[i + 6]),
              type.equals("symlink") ? fields[i + 7] : null,
              digests.get(path),
              devices.get(path)));
    }
    return entries;
  }

  /** The path has one character per byte. Only a URI can name a file whose name is not UTF-8. */
  private static String sha256(Path root, String path) {
    String escaped =
        HexFormat.of().withPrefix("%").formatHex(path.getBytes(StandardCharsets.ISO_8859_1));
    try {
      return FileDigests.sha256(Path.of(URI.create(root.toUri() + escaped.replace("%2f", "/"))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String bytes(Object... command) {
    return new String(Tool.output(command), StandardCharsets.ISO_8859_1);
  }

  private static String[] split(String text) {
    return text.isEmpty() ? new String[0] : text.substring(0, text.length() - 1).split("\0", -1);
  }

  public static String type(String letter) {
    return switch (letter) {
      case "f" -> "file";
      case "d" -> "dir";
      case "l" -> "symlink";
      case "c" -> "char";
      case "b" -> "block";
      case "p" -> "fifo";
      case "s" -> "socket";
      default -> throw new AssertionError(letter);
    };
  }

  /** Find prints ten digits of which the last is always zero. */
  private static Instant time(String text) {
    int point = text.indexOf('.');
    return Instant.ofEpochSecond(
        Long.parseLong(text.substring(0, point)),
        Long.parseLong(text.substring(point + 1, point + 10)));
  }
}
