package io.intarsia.packages.language;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.VersionOrder;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the modules of a Go binary from its {@code .go.buildinfo} section. The standard library is
 * reported as the module {@code stdlib}.
 */
public final class GoProgram {
  private static final byte[] MAGIC = "\u00ff Go buildinf:".getBytes(StandardCharsets.ISO_8859_1);
  private static final int POINTER_BYTES = 14;
  private static final int FLAGS = 15;
  private static final int BIG_ENDIAN = 1;
  private static final int STRINGS_FOLLOW = 2;
  private static final int HEADER_BYTES = 32;
  private static final int MAX_TEXT_BYTES = 16 << 20;
  private static final int SENTINEL_BYTES = 16;
  private static final String UNKNOWN_VERSION = "(devel)";

  /** A linker flag such as {@code -X main.version=1.2.3}: the Go package and the version. */
  private static final Pattern VERSION_FLAG =
      Pattern.compile(
          "-X[ =]['\"\\\\]{0,2}([\\w./-]{1,200})\\.(?i:(?:git|build|app)?version)="
              + "v?(\\d{1,9}\\.\\d{1,9}\\.\\d[\\w.+-]{0,99})");

  /** The time and hash that Go puts into the version of an untagged commit. */
  private static final Pattern PSEUDO_VERSION = Pattern.compile("[-.]\\d{14}-\\p{XDigit}{12}");

  private GoProgram() {}

  /** Reports the modules of a binary; nothing if it was not built by Go. */
  public static void read(ByteSource source, PackageSink packages) throws IOException {
    ElfFile program = ElfFile.open(source);
    ElfFile.Section info = program == null ? null : program.section(".go.buildinfo");
    if (program == null || info == null || info.length() < HEADER_BYTES) {
      return;
    }
    byte[] header = source.read(info.offset(), HEADER_BYTES);
    if (!Arrays.equals(header, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
      return;
    }
    String[] texts =
        (header[FLAGS] & STRINGS_FOLLOW) != 0
            ? inlineStrings(source, info.offset() + HEADER_BYTES)
            : referencedStrings(program, header);
    packages.add(InstalledPackage.of("go", "stdlib", toolchainVersion(texts[0])));
    for (InstalledPackage module : modules(texts[1])) {
      packages.add(module);
    }
  }

  /** The release of Go; "" for a development build, which may or may not have a given fix. */
  static String toolchainVersion(String text) {
    String version = TextFile.value(text).split(" ", 2)[0].replaceFirst("^go", "");
    return version.matches("\\d.*") && !version.contains("devel") ? version : "";
  }

  /** Reads two varint-prefixed strings. */
  private static String[] inlineStrings(ByteSource source, long from) throws IOException {
    String[] texts = new String[2];
    long at = from;
    for (int i = 0; i < texts.length; i++) {
      long length = 0;
      int shift = 0;
      byte next;
      do {
        next = source.read(at++, 1)[0];
        length |= (long) (next & 0x7f) << shift;
        shift += 7;
      } while (next < 0 && shift < Long.SIZE);
      texts[i] = text(source, at, length);
      at += length;
    }
    return texts;
  }

  /** Reads two strings through their virtual addresses, as stored up to Go 1.17. */
  private static String[] referencedStrings(ElfFile program, byte[] header) throws IOException {
    int size = header[POINTER_BYTES];
    if (size != Integer.BYTES && size != Long.BYTES) {
      throw new InvalidFileException("the Go module list is damaged");
    }
    ByteOrder order =
        (header[FLAGS] & BIG_ENDIAN) == 0 ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN;
    String[] texts = new String[2];
    for (int i = 0; i < texts.length; i++) {
      long text = number(header, POINTER_BYTES + 2 + i * size, size, order);
      byte[] stringHeader = program.source().read(program.offset(text), 2 * size);
      texts[i] =
          text(
              program.source(),
              program.offset(number(stringHeader, 0, size, order)),
              number(stringHeader, size, size, order));
    }
    return texts;
  }

  private static long number(byte[] bytes, int at, int size, ByteOrder order) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes).order(order);
    return size == Long.BYTES ? buffer.getLong(at) : Integer.toUnsignedLong(buffer.getInt(at));
  }

  private static String text(ByteSource source, long at, long length) throws IOException {
    if (length < 0 || length > MAX_TEXT_BYTES) {
      throw new InvalidFileException("the Go module list is damaged");
    }
    return new String(source.read(at, (int) length), StandardCharsets.UTF_8);
  }

  /** Lines {@code mod PATH VERSION SUM} and {@code dep ...}; {@code =>} replaces the one before. */
  static List<InstalledPackage> modules(String info) {
    List<InstalledPackage> modules = new ArrayList<>();
    boolean isWrapped = info.length() > 2 * SENTINEL_BYTES;
    String lines =
        isWrapped ? info.substring(SENTINEL_BYTES, info.length() - SENTINEL_BYTES) : info;
    lines
        .lines()
        .map(line -> line.split("\t", -1))
        .filter(words -> words.length > 2)
        .forEach(words -> {
          // A replacement by a local directory has no version, so keep the original module.
          boolean isReplacement =
              words[0].equals("=>") && !modules.isEmpty() && !words[1].matches("[./].*");
          if (isReplacement) {
            modules.removeLast();
          }
          if (isReplacement || words[0].equals("mod") || words[0].equals("dep")) {
            String name = TextFile.value(words[1]);
            boolean isMain = modules.isEmpty() && words[0].equals("mod");
            String version = version(words[2]);
            modules.add(
                InstalledPackage.of(
                    "go",
                    name,
                    isMain ? mainVersion(version, linkedVersion(name, lines)) : version));
          }
        });
    return modules;
  }

  /** A pseudo-version is only a lower bound: the build may have lacked the repository's tags. */
  private static String mainVersion(String recorded, String linked) {
    boolean isSuperseded =
        !linked.isEmpty()
            && PSEUDO_VERSION.matcher(recorded).find()
            && VersionOrder.GO.compare(linked, recorded) > 0;
    return recorded.isEmpty() || isSuperseded ? linked : recorded;
  }

  /** The version that the linker flags set in a module's own code; "" unless there is just one. */
  private static String linkedVersion(String module, String info) {
    List<String> versions =
        VERSION_FLAG
            .matcher(info)
            .results()
            .filter(flag ->
                flag.group(1).equals("main") || (flag.group(1) + "/").startsWith(module + "/"))
            .map(flag -> "v" + flag.group(2))
            .distinct()
            .toList();
    return versions.size() == 1 ? versions.getFirst() : "";
  }

  private static String version(String version) {
    return version.equals(UNKNOWN_VERSION) ? "" : TextFile.value(version);
  }
}
