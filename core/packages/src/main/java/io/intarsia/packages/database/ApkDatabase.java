package io.intarsia.packages.database;

import io.intarsia.bytes.ByteSource;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.PackageOrigin;
import io.intarsia.packages.PackageOrigin.Publisher;
import io.intarsia.packages.PackageSink;
import io.intarsia.packages.files.PackagedFile;
import io.intarsia.packages.files.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Alpine's {@code /lib/apk/db/installed}: paragraphs of lines that begin with one letter. */
public final class ApkDatabase {
  private static final String KEYS = "PVALom";
  private static final Pattern BASE64_CHECKSUM =
      Pattern.compile("Q(1[A-Za-z0-9+/]{27}|2[A-Za-z0-9+/]{43})=");

  private ApkDatabase() {}

  public static void read(ByteSource source, PackageSink packages) throws IOException {
    Map<Character, String> values = new HashMap<>();
    Iterator<String> lines = TextFile.lines(source).iterator();
    while (lines.hasNext()) {
      String line = lines.next();
      if (line.isBlank()) {
        add(packages, values);
        values.clear();
      } else if (line.length() > 1 && line.charAt(1) == ':' && KEYS.indexOf(line.charAt(0)) >= 0) {
        values.put(line.charAt(0), TextFile.value(line.substring(2)));
      }
    }
    add(packages, values);
    TextFile.requireComplete(source, "V:", "F:");
  }

  /** Visits the files that have one of these names. */
  public static void listFiles(ByteSource source, Set<String> names, PackagedFile.Visitor visitor)
      throws IOException {
    String owner = "";
    String directory = "/";
    boolean isWanted = false;
    List<PackagedFile> files = new ArrayList<>();
    Iterator<String> lines = Stream.concat(TextFile.lines(source), Stream.of("")).iterator();
    while (lines.hasNext()) {
      String line = lines.next();
      if (line.isBlank()) {
        visitor.files(owner, List.copyOf(files));
        files.clear();
        owner = "";
        isWanted = false;
      } else if (line.startsWith("P:")) {
        owner = TextFile.value(line.substring(2));
      } else if (line.startsWith("F:")) {
        directory = "/" + TextFile.value(line.substring(2)) + "/";
      } else if (line.startsWith("R:")) {
        isWanted = files.size() < PackagedFile.MAX_PER_PACKAGE && names.contains(line.substring(2));
        if (isWanted) {
          files.add(new PackagedFile(directory + line.substring(2), "SHA-1", ""));
        }
      } else if (line.startsWith("Z:") && isWanted) {
        files.add(withChecksum(files.removeLast().path(), line.substring(2)));
      }
    }
  }

  /** {@code Q} stands for Base64, and is followed by 1 for SHA-1 or 2 for SHA-256. */
  private static PackagedFile withChecksum(String path, String checksum) {
    return BASE64_CHECKSUM.matcher(checksum).matches()
        ? new PackagedFile(
            path,
            checksum.startsWith("Q1") ? "SHA-1" : "SHA-256",
            HexFormat.of().formatHex(Base64.getDecoder().decode(checksum.substring(2))))
        : new PackagedFile(path, "MD5", checksum);
  }

  private static void add(PackageSink packages, Map<Character, String> values) throws IOException {
    String name = values.get('P');
    if (name != null) {
      String origin = values.get('o');
      packages.add(
          new InstalledPackage(
                  "apk",
                  name,
                  values.getOrDefault('V', ""),
                  values.getOrDefault('A', ""),
                  name.equals(origin) ? null : origin,
                  null,
                  null,
                  values.get('L'),
                  "",
                  null,
                  null,
                  null)
              .withOrigin(new PackageOrigin(Publisher.UNKNOWN, values.get('m'), null, null)));
    }
  }
}
