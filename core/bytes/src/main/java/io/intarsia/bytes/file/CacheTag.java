package io.intarsia.bytes.file;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** The file that makes tar, restic and Borg skip a directory under {@code --exclude-caches}. */
public final class CacheTag {
  public static final String NAME = "CACHEDIR.TAG";

  private static final String SIGNATURE = "Signature: 8a477f597d28d172789f06886806bc55";
  private static final String TEXT = SIGNATURE + "\n# Intarsia can recreate this cache.\n";

  private CacheTag() {}

  /**
   * Tags a directory, if it exists. Everything below it must be expendable, so a link, which may
   * lead to other data, is not followed.
   */
  public static void add(Path directory) {
    Path tag = directory.resolve(NAME);
    try {
      if (Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) && !isComplete(tag)) {
        Files.deleteIfExists(tag);
        write(tag);
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot tag a cache", e); // it works without a tag
    }
  }

  /** A full disk or a power failure may have left an empty file. */
  private static boolean isComplete(Path tag) throws IOException {
    return Files.exists(tag) && Files.size(tag) >= SIGNATURE.length();
  }

  private static void write(Path tag) throws IOException {
    try (FileChannel file =
        FileChannel.open(
            tag,
            Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
      DirectoryOwner.give(tag);
      file.write(ByteBuffer.wrap(TEXT.getBytes(StandardCharsets.US_ASCII)));
    }
  }
}
