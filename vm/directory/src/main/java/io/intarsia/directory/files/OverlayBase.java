package io.intarsia.directory.files;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.directory.names.StoredContent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A copy, inside an overlay, of what the database says about it. With it, the overlay can be read
 * after the database is lost. It is never synced, and each mount writes it again if necessary.
 *
 * @param content the backing content, without its id
 */
public record OverlayBase(long node, int firstLayer, long contentBytes, StoredContent content) {
  static final String NAME = "base";

  private static final int MAX_BYTES = 256;
  private static final String NUMBER = "(\\d{1,18}) ";
  private static final String SMALL_NUMBER = "(\\d{1,9}) ";
  private static final Pattern LINE =
      Pattern.compile(
          "("
              + NUMBER
              + SMALL_NUMBER
              + NUMBER
              + NUMBER
              + SMALL_NUMBER
              + NUMBER
              + NUMBER
              + "([0-9a-f]{64})? )(\\d{1,10})\n");

  /** Null if the copy is missing or damaged. */
  public static @Nullable OverlayBase read(Path overlay) throws IOException {
    Path file = overlay.resolve(NAME);
    if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
      return null;
    }
    Matcher line = LINE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (!line.matches() || checksum(line.group(1)) != Long.parseLong(line.group(10))) {
      return null;
    }
    return new OverlayBase(
        Long.parseLong(line.group(2)),
        Integer.parseInt(line.group(3)),
        Long.parseLong(line.group(4)),
        new StoredContent(
            0,
            Long.parseLong(line.group(5)),
            Integer.parseInt(line.group(6)),
            Objects.requireNonNullElse(line.group(9), ""),
            Long.parseLong(line.group(7)),
            Long.parseLong(line.group(8))));
  }

  void write(Path overlay) throws IOException {
    String fields =
        Stream.of(
                node,
                firstLayer,
                contentBytes,
                content.written(),
                content.version(),
                content.size(),
                content.dataBytes(),
                content.manifest())
            .map(field -> field + " ")
            .collect(Collectors.joining());
    AtomicFile.write(overlay.resolve(NAME), fields + checksum(fields) + "\n", false);
  }

  private static long checksum(String text) {
    CRC32C crc = new CRC32C();
    crc.update(text.getBytes(StandardCharsets.US_ASCII));
    return crc.getValue();
  }
}
