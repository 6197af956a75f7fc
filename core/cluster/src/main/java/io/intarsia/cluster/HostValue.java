package io.intarsia.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Predicate;

/** A value in a host-local file, chosen by its first user. */
final class HostValue {
  private HostValue() {}

  /** Reads the value, or writes one if it is missing or invalid (for example after a crash). */
  static String of(Path file, Predicate<String> valid, String otherwise) throws IOException {
    try {
      String kept = Files.readString(file).strip();
      if (valid.test(kept)) {
        return kept;
      }
    } catch (NoSuchFileException e) {
      return choose(file, valid, otherwise);
    }
    return choose(file, valid, otherwise);
  }

  /** One thread of one process at a time. */
  private static synchronized String choose(Path file, Predicate<String> valid, String word)
      throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.lock();
      String kept = Files.readString(file).strip();
      if (valid.test(kept)) {
        return kept;
      }
      channel.truncate(0);
      channel.write(ByteBuffer.wrap((word + "\n").getBytes(StandardCharsets.UTF_8)));
      channel.force(true);
      return word;
    }
  }
}
