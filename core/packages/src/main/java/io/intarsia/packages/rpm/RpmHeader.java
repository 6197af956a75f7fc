package io.intarsia.packages.rpm;

import io.intarsia.bytes.BigEndian;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.InvalidFileException;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The header of a package: an index of tags, then their data. Specified in rpm's {@code
 * docs/manual/format_header.md}.
 */
final class RpmHeader {
  private static final int INDEX = 8;
  private static final int ENTRY_BYTES = 16;
  private static final int INT32 = 4;
  private static final int STRING = 6;
  private static final int TRANSLATED_STRING = 9;

  private static final int NAME = 1000;
  private static final int VERSION = 1001;
  private static final int RELEASE = 1002;
  private static final int EPOCH = 1003;
  private static final int LICENSE = 1014;
  private static final int GROUP = 1016;
  private static final int ARCHITECTURE = 1022;
  private static final int SOURCE_PACKAGE = 1044;
  private static final int MODULE = 5096;

  private RpmHeader() {}

  static void read(byte[] header, PackageSink packages) throws IOException {
    Map<Integer, String> tags = tags(header);
    String name = tags.get(NAME);
    if (name == null) {
      throw new InvalidFileException("a package has no name");
    }
    String epoch = tags.get(EPOCH);
    String released = tags.getOrDefault(VERSION, "") + "-" + tags.getOrDefault(RELEASE, "");
    Source source = Source.of(tags.getOrDefault(SOURCE_PACKAGE, ""));
    String group = tags.get(GROUP);
    packages.add(
        new InstalledPackage(
            "rpm",
            name,
            (epoch == null ? "" : epoch + ":") + released,
            tags.getOrDefault(ARCHITECTURE, ""),
            source == null || source.name.equals(name) ? null : source.name,
            source == null || source.version.equals(released) ? null : source.version,
            group == null || group.equals("Unspecified") ? stream(tags.get(MODULE)) : group,
            tags.get(LICENSE),
            ""));
  }

  /** The module and its stream in {@code perl:5.32:8060020211118:9fe1d287}. */
  private static @Nullable String stream(@Nullable String module) {
    String[] parts = module == null ? new String[0] : module.split(":", 3);
    return parts.length < 2 ? null : parts[0] + ":" + parts[1];
  }

  /** The name and version in {@code bash-5.1.8-9.el9.src.rpm}. */
  private record Source(String name, String version) {
    static @Nullable Source of(String file) {
      int end = file.lastIndexOf(".src.rpm");
      end = end < 0 ? file.lastIndexOf(".nosrc.rpm") : end;
      int release = end < 0 ? -1 : file.lastIndexOf('-', end);
      int version = release < 0 ? -1 : file.lastIndexOf('-', release - 1);
      return version < 1
          ? null
          : new Source(file.substring(0, version), file.substring(version + 1, end));
    }
  }

  private static Map<Integer, String> tags(byte[] header) throws InvalidFileException {
    long entries = header.length < INDEX ? -1 : BigEndian.u32(header, 0);
    long data = INDEX + entries * ENTRY_BYTES;
    if (entries < 0 || data > header.length) {
      throw new InvalidFileException("a package header is truncated");
    }
    Map<Integer, String> tags = new HashMap<>();
    for (int at = INDEX; at < data; at += ENTRY_BYTES) {
      int type = (int) BigEndian.u32(header, at + 4);
      long from = data + BigEndian.u32(header, at + 8);
      if (from + Integer.BYTES <= header.length && type == INT32) {
        tags.putIfAbsent(
            (int) BigEndian.u32(header, at), Long.toString(BigEndian.u32(header, (int) from)));
      } else if (from < header.length && (type == STRING || type == TRANSLATED_STRING)) {
        tags.putIfAbsent((int) BigEndian.u32(header, at), string(header, (int) from));
      }
    }
    return tags;
  }

  private static String string(byte[] header, int from) {
    int end = from;
    while (end < header.length && header[end] != 0) {
      end++;
    }
    return TextFile.value(new String(header, from, end - from, StandardCharsets.UTF_8));
  }
}
